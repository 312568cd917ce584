package io.gregor.plugins.internal.named;

import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.plugins.NamedInstancesState.Instance;
import io.gregor.shared.plugin.NamedService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.metrics.MetricConfigs;
import org.osgi.framework.BundleContext;

/** The reporters that {@code metric.reporters} names, by class name. Owned by {@code NamedServices}. */
public final class NamedReporters {
    private final BundleContext context;
    private Map<String, NamedClass<MetricsReporter>> current = Map.of();
    private boolean isLeft;

    public NamedReporters(BundleContext context) {
        this.context = context;
    }

    /**
     * Instantiates the reporters that are new in this configuration. Existing reporters are kept.
     *
     * @throws org.apache.kafka.common.config.ConfigException if one cannot be made
     */
    public PreparedChange prepare(NodeConfig config, ClassLoader loader) {
        Map<String, NamedClass<MetricsReporter>> next = new LinkedHashMap<>();
        List<NamedClass<MetricsReporter>> made = new ArrayList<>();
        try {
            for (String className : config.values().getList(MetricConfigs.METRIC_REPORTER_CLASSES_CONFIG)) {
                NamedClass<MetricsReporter> known = current.get(className);
                next.put(className, known == null ? make(className, config, loader, made) : known);
            }
        } catch (RuntimeException refused) {
            made.forEach(NamedClass::discard);
            throw refused;
        }
        return new Prepared(next, made);
    }

    private NamedClass<MetricsReporter> make(
            String className, NodeConfig config, ClassLoader loader, List<NamedClass<MetricsReporter>> made) {
        NamedClass<MetricsReporter> reporter = named(className);
        reporter.make(loader, config);
        made.add(reporter);
        return reporter;
    }

    private NamedClass<MetricsReporter> named(String className) {
        return new NamedClass<>(
                context,
                new NamedService(MetricConfigs.METRIC_REPORTER_CLASSES_CONFIG, className),
                MetricsReporter.class,
                true);
    }

    /** Takes over the reporters among the instances of a previous version of this bundle. */
    public void resume(List<Instance> left) {
        current = new LinkedHashMap<>();
        for (Instance one : left) {
            if (one.key().equals(MetricConfigs.METRIC_REPORTER_CLASSES_CONFIG)) {
                current.computeIfAbsent(one.className(), this::named).resume(one);
            }
        }
    }

    /** Ignores the changes that are still to be committed, because the next version of this bundle receives them too. */
    public void leave() {
        isLeft = true;
    }

    /** The reporters in use. */
    public Collection<NamedClass<MetricsReporter>> all() {
        return current.values();
    }

    /** Unregisters all reporters. */
    public void close() {
        current.values().forEach(NamedClass::close);
        current = Map.of();
    }

    /** New reporters that are instantiated but not registered yet. */
    private final class Prepared implements PreparedChange {
        private final Map<String, NamedClass<MetricsReporter>> next;
        private final List<NamedClass<MetricsReporter>> made;

        private Prepared(Map<String, NamedClass<MetricsReporter>> next, List<NamedClass<MetricsReporter>> made) {
            this.next = next;
            this.made = made;
        }

        @Override
        public CompletableFuture<String> commit() {
            if (isLeft) {
                undo();
                return CompletableFuture.completedFuture("");
            }
            made.forEach(NamedClass::register);
            current.forEach((className, reporter) -> {
                if (!next.containsKey(className)) {
                    reporter.close();
                }
            });
            current = next;
            return CompletableFuture.completedFuture("");
        }

        @Override
        public void undo() {
            made.forEach(NamedClass::discard);
        }
    }
}
