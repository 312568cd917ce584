package io.gregor.itest.update;

import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/** Ends the node's process when its plugins have started, before it is ready. Immutable. */
public final class HaltingActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) throws InvalidSyntaxException {
        AllServiceListener halt = event -> Runtime.getRuntime().halt(1);
        context.addServiceListener(halt, "(objectClass=io.gregor.internal.plugin.PluginsStarted)");
    }

    @Override
    public void stop(BundleContext context) {}
}
