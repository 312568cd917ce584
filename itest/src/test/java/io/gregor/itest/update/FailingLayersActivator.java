package io.gregor.itest.update;

import io.gregor.api.security.ChannelLayers;
import java.util.Hashtable;
import java.util.Map;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Offers TLS, and fails for every listener. Immutable. */
public final class FailingLayersActivator implements BundleActivator {
    @Override
    public void start(BundleContext context) {
        ChannelLayers layers = security -> {
            throw new IllegalStateException("no cipher found");
        };
        context.registerService(
                ChannelLayers.class,
                layers,
                new Hashtable<>(Map.of(ChannelLayers.LAYER, ChannelLayers.TLS, "service.ranking", 100)));
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }
}
