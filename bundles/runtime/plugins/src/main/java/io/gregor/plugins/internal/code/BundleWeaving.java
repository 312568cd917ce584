package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginContext;
import io.gregor.internal.handover.LastingServices;
import io.gregor.internal.plugin.ManualBundles;
import java.util.Map;
import java.util.Objects;
import org.osgi.framework.Bundle;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;

/**
 * Passes the classes of bundles that were deployed or installed by hand to the {@link Weaver}. The framework calls it for the classes of all bundles,
 * including the weaver's own, so it must load no class of ours before it has decided. Immutable.
 */
public final class BundleWeaving implements WeavingHook {
    /** Loads the class that tells the bundles apart. */
    public BundleWeaving() {
        Objects.requireNonNull(ManualBundles.OWN_LOCATION);
    }

    /** Has the classes of plugins' bundles woven from now on. A node without such bundles has no hook. Any thread. */
    public static void offerTo(LastingServices lasting) {
        synchronized (lasting) {
            lasting.offer(WeavingHook.class, new BundleWeaving(), Map.of());
        }
    }

    @Override
    public void weave(WovenClass type) {
        String name = type.getClassName();
        // A deployed build of the distribution's own code relies on the loader that the node sets.
        boolean isGregors = name.startsWith("io.gregor.handlers.")
                || name.startsWith("io.gregor.security.")
                || name.startsWith("io.gregor.shared.");
        Bundle bundle = type.getBundleWiring().getBundle();
        if (!isGregors && (bundle.getLocation().startsWith(PluginContext.LOCATION) || ManualBundles.contain(bundle))) {
            type.setBytes(Weaver.weave(name, type.getBytes()));
            type.getDynamicImports().add(Weaver.PACKAGE);
        }
    }
}
