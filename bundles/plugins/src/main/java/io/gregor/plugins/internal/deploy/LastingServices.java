package io.gregor.plugins.internal.deploy;

import io.gregor.internal.handover.PluginsState.Lasting;
import io.gregor.internal.handover.Relay;
import io.gregor.plugins.internal.code.BundleWeaving;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.hooks.weaving.WeavingHook;

/**
 * The services that stay registered while this bundle is stopped or replaced. Each version directs them to its own
 * objects. Shared: any thread, but one at a time for each interface.
 *
 * @param context one that outlives this bundle
 */
public record LastingServices(BundleContext context, Map<String, Lasting> byType) {
    /** Registers the service, or takes the place of the previous one. */
    public <S> void offer(Class<S> type, S service, Map<String, ?> properties) {
        Lasting known = byType.get(type.getName());
        if (known != null && type.isInstance(known.relay().proxy())) {
            @SuppressWarnings("unchecked") // checked with its proxy
            Relay<S> relay = (Relay<S>) known.relay();
            relay.to(service);
            return;
        }
        Relay<S> relay = Relay.of(type, service);
        byType.put(
                type.getName(),
                new Lasting(
                        relay, context.registerService(type, relay.proxy(), FrameworkUtil.asDictionary(properties))));
        if (known != null) {
            known.registration().unregister(); // the bundle that exports the interface has been refreshed
        }
    }

    /** Has the classes of plugins' bundles woven from now on. A node without such bundles has no hook. Any thread. */
    public void weaveBundles() {
        synchronized (byType) {
            offer(WeavingHook.class, new BundleWeaving(), Map.of());
        }
    }

    /** Takes the place of the previous service, if there is one. */
    public <S> void renew(Class<S> type, S service) {
        if (byType.containsKey(type.getName())) {
            offer(type, service, Map.of());
        }
    }
}
