package io.gregor.dispatch.internal.handler;

import io.gregor.api.RequestHandler;
import io.gregor.dispatch.internal.hang.HandlerWatch;
import io.gregor.dispatch.internal.hang.RoleWatch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

/**
 * Tracks each bundle that has provided handlers to one role, until it is uninstalled. Shared: any thread; only the
 * registry adds bundles.
 */
public final class HandlerBundles {
    private final BoundHandler.Source source;
    private final RoleWatch role;
    private final Map<Long, HandlerBundle> byId = new ConcurrentHashMap<>();

    public HandlerBundles(BoundHandler.Source source, RoleWatch role) {
        this.role = role;
        this.source = source;
    }

    /** Binds a handler service. */
    BoundHandler bind(ServiceReference<RequestHandler> reference) {
        Bundle of = reference.getBundle();
        HandlerBundle bundle = of == null
                ? new HandlerBundle(null)
                : byId.computeIfAbsent(of.getBundleId(), id -> new HandlerBundle(of));
        BoundHandler handler = new BoundHandler(reference, source, bundle, role);
        HandlerWatch watch = handler.watch();
        if (watch != null) {
            bundle.add(handler, watch);
        }
        return handler;
    }

    /** The bundle with this id; null if it has provided no handler to this role. */
    public @Nullable HandlerBundle find(long bundleId) {
        return byId.get(bundleId);
    }

    /** All bundles, except those that are uninstalled and drained. */
    public List<HandlerBundle> all() {
        forgetGone();
        return List.copyOf(byId.values());
    }

    /** Drops the bundles that are uninstalled and drained. */
    void forgetGone() {
        byId.values().removeIf(HandlerBundle::isGone);
    }
}
