package io.gregor.testing;

import io.gregor.api.metrics.PluginMetrics;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps a plugin's metrics in memory. It checks names and values as a node does, but has no bounds. Shared: any thread. */
public final class FakePluginMetrics implements PluginMetrics {
    private final Map<List<?>, Kept> metrics = new ConcurrentHashMap<>();

    /** Starts without metrics. */
    public FakePluginMetrics() {}

    /**
     * Returns the sum of a metric's series: counts, the values of a gauge, or the numbers of a timing's durations.
     *
     * @param labels select the series, each as {@code label=value}; the sum of none is 0
     */
    public double metric(String name, String... labels) {
        return metrics.values().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(metric -> metric.sum(List.of(labels)))
                .sum();
    }

    @Override
    public PluginMetrics.Counter counter(String name, String... labels) {
        return declare("counter", name, labels);
    }

    @Override
    public PluginMetrics.Gauge gauge(String name, String... labels) {
        return declare("gauge", name, labels);
    }

    @Override
    public PluginMetrics.Timing timing(String name, String... labels) {
        return declare("timing", name, labels);
    }

    private Kept declare(String kind, String name, String... labels) {
        PluginMetrics.checkNames(name, labels);
        return metrics.computeIfAbsent(
                List.of(kind, name, List.of(labels)),
                absent -> new Kept(name, List.of(labels), new ConcurrentHashMap<>()));
    }

    private record Kept(String name, List<String> labels, Map<List<String>, DoubleSupplier> series)
            implements PluginMetrics.Counter, PluginMetrics.Gauge, PluginMetrics.Timing {
        double sum(List<String> wanted) {
            return series.entrySet().stream()
                    .filter(one -> IntStream.range(0, labels.size())
                            .mapToObj(i -> labels.get(i) + "=" + one.getKey().get(i))
                            .toList()
                            .containsAll(wanted))
                    .mapToDouble(one -> one.getValue().getAsDouble())
                    .sum();
        }

        @Override
        public void add(long amount, @Nullable String... labelValues) {
            if (amount < 0) {
                throw new IllegalArgumentException("amount=" + amount + " must be >= 0 (metric=" + name + ")");
            }
            series.compute(checked(labelValues), (values, before) -> {
                double after = (double) amount + (before == null ? 0 : before.getAsDouble());
                return () -> after;
            });
        }

        @Override
        public Map<List<String>, Long> counts() {
            Map<List<String>, Long> counts = new TreeMap<>(
                    Comparator.comparing((List<String> values) -> values.toArray(String[]::new), Arrays::compare));
            series.forEach((values, count) -> counts.put(values, (long) count.getAsDouble()));
            return counts;
        }

        @Override
        public void track(DoubleSupplier value, @Nullable String... labelValues) {
            series.put(checked(labelValues), value);
        }

        @Override
        public void record(long durationNs, @Nullable String... labelValues) {
            increment(labelValues);
        }

        @Override
        public void removeIf(Predicate<List<String>> labelValues) {
            series.keySet().removeIf(labelValues);
        }

        private List<String> checked(@Nullable String... values) {
            if (values.length != labels.size()) {
                throw new IllegalArgumentException("metric=" + name + " needs one value for each of labels=" + labels
                        + ": values=" + values.length);
            }
            return Arrays.stream(values)
                    .map(value -> Objects.toString(value, ""))
                    .toList();
        }
    }
}
