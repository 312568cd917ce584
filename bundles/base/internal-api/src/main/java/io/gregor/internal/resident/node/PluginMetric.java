package io.gregor.internal.resident.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.metrics.PluginMetrics;
import io.gregor.internal.plugin.ServingState;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The series of one metric of a plugin. Shared: any thread; only adding and removing a series takes the lock. */
final class PluginMetric {
    private static final Logger LOGGER = LoggerFactory.getLogger(PluginMetric.class);

    /** The labels are sorted, because their order means nothing in JMX. */
    record Id(String type, String plugin, String name, List<String> labels) {}

    private final Id id;
    private final MBeanServer server;
    private final Supplier<Map<Long, ServingState>> states;
    private final List<String> others;
    private final Map<List<String>, PluginSeries> byValues = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    PluginMetric(Id id, MBeanServer server, Supplier<Map<Long, ServingState>> states) {
        this.id = id;
        this.server = server;
        this.states = states;
        this.others = Collections.nCopies(id.labels().size(), PluginMetrics.OTHERS);
    }

    Handle handle(List<String> labels, long bundleId, Executor whileRunning) {
        if (labels.isEmpty() && !id.type().equals(PluginSeries.GAUGE)) {
            create(labels);
        }
        return new Handle(labels, bundleId, whileRunning);
    }

    private List<String> withinLimit(List<String> values) {
        return byValues.size() < PluginMetrics.MAX_SERIES || byValues.containsKey(values) ? values : others;
    }

    private PluginSeries series(List<String> values) {
        PluginSeries known = byValues.get(withinLimit(values));
        return known == null ? create(values) : known;
    }

    private synchronized PluginSeries create(List<String> wanted) {
        List<String> values = withinLimit(wanted);
        PluginSeries series = byValues.get(values);
        if (series == null) {
            series = new PluginSeries(id.type(), states);
            if (!isClosed) {
                byValues.put(values, series);
                try {
                    server.registerMBean(series, beanName(values));
                } catch (JMException taken) {
                    LOGGER.warn(
                            "a metric of a plugin is not shown: plugin={} metric={}", id.plugin(), id.name(), taken);
                }
            }
        }
        return series;
    }

    private synchronized void remove(List<String> values) {
        try {
            if (byValues.remove(values) != null) {
                server.unregisterMBean(beanName(values));
            }
        } catch (JMException gone) {
            LOGGER.debug("the MBean of a metric was removed before: metric={}", id.name(), gone);
        }
    }

    private synchronized void addSource(List<String> values, long bundleId, DoubleSupplier source) {
        if (withinLimit(values).equals(values)) {
            create(values).sources.put(bundleId, source);
        }
    }

    void dropSources(long bundleId) {
        byValues.keySet().forEach(values -> dropSource(values, bundleId));
    }

    private synchronized void dropSource(List<String> values, long bundleId) {
        PluginSeries series = byValues.get(values);
        if (series != null && series.sources.remove(bundleId) != null && series.sources.isEmpty()) {
            remove(values);
        }
    }

    synchronized void close() {
        isClosed = true;
        byValues.keySet().forEach(this::remove);
    }

    private ObjectName beanName(List<String> values) throws JMException {
        StringBuilder name = new StringBuilder(
                "io.gregor:type=" + id.type() + ",plugin=" + quoted(id.plugin()) + ",name=" + id.name());
        for (int i = 0; i < values.size(); i++) {
            name.append(',').append(id.labels().get(i)).append('=').append(quoted(values.get(i)));
        }
        return new ObjectName(name.toString());
    }

    private static String quoted(String value) {
        return value.matches("[\\w.-]++") ? value : ObjectName.quote(value);
    }

    /** The metric as one version of the plugin has declared it. Immutable. */
    final class Handle implements PluginMetrics.Counter, PluginMetrics.Gauge, PluginMetrics.Timing {
        private final List<String> labels;
        private final int[] sortedPlaces;
        private final long bundleId;
        private final Executor whileRunning;

        private Handle(List<String> labels, long bundleId, Executor whileRunning) {
            this.labels = labels;
            this.sortedPlaces = labels.stream().mapToInt(id.labels()::indexOf).toArray();
            this.bundleId = bundleId;
            this.whileRunning = whileRunning;
        }

        @Override
        public void add(long amount, @Nullable String... labelValues) {
            if (amount < 0) {
                throw new IllegalArgumentException("amount=" + amount + " must be >= 0 (metric=" + id.name() + ")");
            }
            series(sorted(labelValues)).sum.add(amount);
        }

        @Override
        public Map<List<String>, Long> counts() {
            Map<List<String>, Long> counts = new TreeMap<>(
                    Comparator.comparing((List<String> values) -> values.toArray(String[]::new), Arrays::compare));
            byValues.forEach((values, series) -> counts.put(asDeclared(values), series.sum.sum()));
            return counts;
        }

        @Override
        public void track(DoubleSupplier value, @Nullable String... labelValues) {
            List<String> values = sorted(labelValues);
            whileRunning.execute(() -> addSource(values, bundleId, value));
        }

        @Override
        public void record(long durationNs, @Nullable String... labelValues) {
            series(sorted(labelValues)).record(Math.max(0, durationNs));
        }

        @Override
        public void removeIf(Predicate<List<String>> labelValues) {
            Consumer<List<String>> removal = id.type().equals(PluginSeries.GAUGE)
                    ? values -> dropSource(values, bundleId)
                    : PluginMetric.this::remove;
            byValues.keySet().stream()
                    .filter(values -> labelValues.test(asDeclared(values)))
                    .forEach(removal);
        }

        private List<String> sorted(@Nullable String... given) {
            if (given.length != sortedPlaces.length) {
                throw new IllegalArgumentException("metric=" + id.name() + " needs one value for each of labels="
                        + labels + ": values=" + given.length);
            }
            String[] values = new String[given.length];
            for (int i = 0; i < given.length; i++) {
                String value = Objects.requireNonNullElse(given[i], "");
                values[sortedPlaces[i]] = value.substring(0, Math.min(value.length(), PluginMetrics.MAX_VALUE_LENGTH));
            }
            return Arrays.asList(values);
        }

        private List<String> asDeclared(List<String> values) {
            return Arrays.stream(sortedPlaces).mapToObj(values::get).toList();
        }
    }
}
