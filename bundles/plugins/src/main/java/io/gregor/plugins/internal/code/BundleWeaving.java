package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginContext;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;

/**
 * Passes the classes of deployed bundles to the {@link Weaver}. The framework calls it for the classes of all bundles,
 * including the weaver's own, so it must load no class of ours before it has decided. Immutable.
 */
public final class BundleWeaving implements WeavingHook {
    @Override
    public void weave(WovenClass type) {
        String name = type.getClassName();
        // A deployed build of the distribution's own code relies on the loader that the node sets.
        boolean isGregors = name.startsWith("io.gregor.handlers.") || name.startsWith("io.gregor.security.");
        if (!isGregors && type.getBundleWiring().getBundle().getLocation().startsWith(PluginContext.LOCATION)) {
            type.setBytes(Weaver.weave(name, type.getBytes()));
            type.getDynamicImports().add(Weaver.PACKAGE);
        }
    }
}
