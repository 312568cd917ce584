package io.gregor.internal.handover;

import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/** Registers the {@link Handover}, and closes it after all other bundles have stopped. Owned by the framework. */
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class HandoverActivator implements BundleActivator {
    private @Nullable Handover handover;

    @Override
    public void start(BundleContext context) {
        Bundle framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        handover = new Handover(() -> framework.getState() == Bundle.ACTIVE, context);
        context.registerService(Handover.class, handover, null);
    }

    @Override
    public void stop(BundleContext context) {
        if (handover != null) {
            handover.close();
        }
    }
}
