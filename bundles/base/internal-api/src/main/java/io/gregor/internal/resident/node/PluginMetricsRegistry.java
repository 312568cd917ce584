package io.gregor.internal.resident.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;

/**
 * The metrics of all plugins. Plugins keep these objects, so they outlive every bundle that an update replaces. Shared:
 * any thread.
 */
public final class PluginMetricsRegistry implements ServiceFactory<PluginMetrics>, SynchronousBundleListener {
    private final Supplier<MBeanServer> server;

    @GuardedBy("this")
    private final Map<PluginMetric.Id, PluginMetric> metrics = new HashMap<>();

    /** By the id of each running bundle that has got the service. */
    @GuardedBy("this")
    private final Map<Long, Set<PluginMetric.Id>> declared = new HashMap<>();

    private volatile Map<Long, ServingState> states = Map.of();

    /** Asks for the server when the first metric is declared. */
    public PluginMetricsRegistry(Supplier<MBeanServer> server) {
        this.server = server;
    }

    /** Registers the service with a context that lasts as long as the node, unless it is there. */
    public static void registerOnce(BundleContext lasting) {
        if (lasting.getServiceReference(PluginMetrics.class) == null) {
            PluginMetricsRegistry registry = new PluginMetricsRegistry(ManagementFactory::getPlatformMBeanServer);
            lasting.addBundleListener(registry);
            lasting.registerService(BundleUse.class, new States(registry), null);
            lasting.registerService(PluginMetrics.class, registry, null);
        }
    }

    /** The framework would take the registry itself for a factory of this service. */
    private record States(PluginMetricsRegistry registry) implements BundleUse {
        @Override
        public long inUse(long bundleId) {
            return 0;
        }

        @Override
        public void servingStates(Map<Long, ServingState> next) {
            registry.servingStates(next);
        }
    }

    /** Decides which version of a plugin supplies its gauges. */
    public void servingStates(Map<Long, ServingState> next) {
        states = next;
    }

    @Override
    public synchronized PluginMetrics getService(Bundle user, ServiceRegistration<PluginMetrics> registration) {
        declared.putIfAbsent(user.getBundleId(), new HashSet<>());
        return new OfBundle(String.valueOf(user.getSymbolicName()), user.getBundleId());
    }

    /** The counts stay, because a component is also deactivated while one of its services is away. */
    @Override
    public synchronized void ungetService(
            Bundle user, ServiceRegistration<PluginMetrics> registration, PluginMetrics service) {
        metrics.values().forEach(metric -> metric.dropSources(user.getBundleId()));
    }

    @Override
    public synchronized void bundleChanged(BundleEvent event) {
        long bundleId = event.getBundle().getBundleId();
        boolean isGone = event.getType() == BundleEvent.STOPPED || event.getType() == BundleEvent.UNINSTALLED;
        Set<PluginMetric.Id> own = isGone ? declared.remove(bundleId) : null;
        for (PluginMetric.Id id : Objects.requireNonNullElse(own, Set.<PluginMetric.Id>of())) {
            PluginMetric metric = Objects.requireNonNull(metrics.get(id));
            metric.dropSources(bundleId);
            if (declared.values().stream().noneMatch(others -> others.contains(id))) {
                metrics.remove(id);
                metric.close();
            }
        }
    }

    private synchronized PluginMetric declare(long bundleId, PluginMetric.Id id) {
        Set<PluginMetric.Id> own = declared.get(bundleId);
        if (own == null) {
            throw new IllegalStateException("plugin=" + id.plugin() + " has stopped; end its threads in @Deactivate");
        }
        if (own.size() >= PluginMetrics.MAX_METRICS && !own.contains(id)) {
            throw new IllegalArgumentException("metric=" + id.name() + " is beyond the limit="
                    + PluginMetrics.MAX_METRICS + " of a plugin; put what varies into a label");
        }
        own.add(id);
        return metrics.computeIfAbsent(id, absent -> new PluginMetric(id, server.get(), () -> states));
    }

    /** A thread of a stopped version must not leave its classes in a gauge that continues. */
    private synchronized void whileRunning(long bundleId, Runnable action) {
        if (declared.containsKey(bundleId)) {
            action.run();
        }
    }

    private final class OfBundle implements PluginMetrics {
        private final String plugin;
        private final long bundleId;

        OfBundle(String plugin, long bundleId) {
            this.plugin = plugin;
            this.bundleId = bundleId;
        }

        @Override
        public PluginMetrics.Counter counter(String name, String... labels) {
            return handle(PluginSeries.COUNTER, name, labels);
        }

        @Override
        public PluginMetrics.Gauge gauge(String name, String... labels) {
            return handle(PluginSeries.GAUGE, name, labels);
        }

        @Override
        public PluginMetrics.Timing timing(String name, String... labels) {
            return handle(PluginSeries.TIMING, name, labels);
        }

        private PluginMetric.Handle handle(String type, String name, String... labels) {
            PluginMetrics.checkNames(name, labels);
            var id = new PluginMetric.Id(
                    type, plugin, name, Stream.of(labels).sorted().toList());
            return declare(bundleId, id).handle(List.of(labels), bundleId, action -> whileRunning(bundleId, action));
        }
    }
}
