package io.gregor.itest.update;

import io.gregor.api.RequestHandler;
import java.util.Hashtable;
import java.util.Map;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Offers a handler for ListTransactions that never responds. Immutable. */
public final class SilentActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        context.registerService(
                RequestHandler.class,
                request -> {},
                new Hashtable<>(Map.of("api.key", 66, "role", "broker", "service.ranking", 100)));
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }
}
