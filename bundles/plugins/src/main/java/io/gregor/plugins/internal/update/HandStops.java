package io.gregor.plugins.internal.update;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.EngineThread;
import io.gregor.plugins.internal.code.OwnClasses;
import io.gregor.plugins.internal.deploy.PluginSwitcher;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.hooks.bundle.EventHook;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets requests wait while an operator has stopped a {@link StatefulBundle}, as {@code felix:stop}, {@code update} and
 * {@code refresh} do. A hook sees the stop before Declarative Services does. Shared: the threads that stop bundles, and
 * the one that ends the pause.
 */
public final class HandStops implements EventHook {
    private static final Logger LOGGER = LoggerFactory.getLogger(HandStops.class);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeServices services;

    @GuardedBy("this")
    private final Set<Bundle> stopped = new HashSet<>();

    @GuardedBy("this")
    private @Nullable RequestPause pause;

    /** When a bundle was last seen stopped. A service that does not come back after that must not hold requests for ever. */
    @GuardedBy("this")
    private long lastAwayNs;

    public HandStops(Handover handover) {
        services = new NodeServices(handover);
    }

    @Override
    public void event(BundleEvent event, Collection<BundleContext> listeners) {
        Bundle bundle = event.getBundle();
        if (event.getType() == BundleEvent.STOPPING
                && services.handover().isNodeRunning()
                && !services.handover().isUpdating()) {
            StatefulBundle.of(bundle.getSymbolicName())
                    .filter(stateful -> !stateful.equals(StatefulBundle.PLUGINS))
                    .ifPresent(stateful -> hold(bundle, stateful));
        }
    }

    private synchronized void hold(Bundle bundle, StatefulBundle kind) {
        LOGGER.info("requests wait until the bundle is started again: bundle={}", bundle.getSymbolicName());
        OwnClasses.load(bundle);
        stopped.add(bundle);
        if (pause == null) {
            pause = new RequestPause(services);
            EngineThread.daemon("gregor-request-pause", this::awaitEnd).start();
        }
        pause.force(kind.holds());
        if (kind.isOnEveryPath()) {
            pause.withoutHeartbeats();
        }
        lastAwayNs = System.nanoTime();
    }

    private void awaitEnd() {
        while (!tryEnd()) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private synchronized boolean tryEnd() {
        RequestPause now = Objects.requireNonNull(pause);
        boolean isStopping = stopped.stream().anyMatch(bundle -> bundle.getState() == Bundle.STOPPING);
        stopped.removeIf(bundle -> bundle.getState() == Bundle.ACTIVE || bundle.getState() == Bundle.UNINSTALLED);
        if (!stopped.isEmpty()) {
            lastAwayNs = System.nanoTime();
        }
        boolean isLate = System.nanoTime() - lastAwayNs > TimeUnit.MILLISECONDS.toNanos(PluginSwitcher.READY_LIMIT_MS);
        boolean isOver = !services.handover().isNodeRunning() || isLate || (!isStopping && now.isWhole());
        if (isOver) {
            now.open();
            pause = null;
            stopped.clear();
        }
        return isOver;
    }
}
