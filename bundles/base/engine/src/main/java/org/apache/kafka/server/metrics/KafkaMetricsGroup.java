package org.apache.kafka.server.metrics;

import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.Histogram;
import com.yammer.metrics.core.Meter;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import com.yammer.metrics.core.Timer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.internals.Sanitizer;

/**
 * The Yammer metrics of one JMX domain and type. It replaces the class of Kafka 4.4.0, which spends two streams and four
 * regular expressions on each name of a partition's eleven gauges. Immutable.
 */
public class KafkaMetricsGroup {
    private final String domain;
    private final String type;

    /** The group {@code <domain>:type=<type>}. */
    public KafkaMetricsGroup(String domain, String type) {
        this.domain = domain;
        this.type = type;
    }

    /** The MBean's name has the tags in their order, and the scope has them sorted. Both leave out empty ones. */
    public MetricName metricName(String name, Map<String, String> tags) {
        StringBuilder bean = new StringBuilder(domain).append(":type=").append(type);
        if (!name.isEmpty()) {
            bean.append(",name=").append(name);
        }
        Map<String, String> sorted = new TreeMap<>();
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            if (!tag.getValue().isEmpty()) {
                bean.append(',').append(tag.getKey()).append('=').append(quotedIfNeeded(tag.getValue()));
                sorted.put(tag.getKey(), tag.getValue());
            }
        }
        return new MetricName(domain, type, name, sorted.isEmpty() ? null : scope(sorted), bean.toString());
    }

    private static String quotedIfNeeded(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.')) {
                return Sanitizer.jmxSanitize(value);
            }
        }
        return value;
    }

    /** Dots separate the levels of a scope, so a value has none. */
    private static String scope(Map<String, String> tags) {
        StringBuilder scope = new StringBuilder();
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            scope.append('.')
                    .append(tag.getKey())
                    .append('.')
                    .append(tag.getValue().replace('.', '_'));
        }
        return scope.substring(1);
    }

    private static MetricsRegistry registry() {
        return KafkaYammerMetrics.defaultRegistry();
    }

    /** Like every method that adds a metric, it returns the one that has this name already, if there is one. */
    public <T> Gauge<T> newGauge(MetricName name, Supplier<T> value) {
        return registry().newGauge(name, new SuppliedGauge<>(value));
    }

    public <T> Gauge<T> newGauge(String name, Supplier<T> value, Map<String, String> tags) {
        return newGauge(metricName(name, tags), value);
    }

    public <T> Gauge<T> newGauge(String name, Supplier<T> value) {
        return newGauge(name, value, Map.of());
    }

    public final Meter newMeter(MetricName name, String events, TimeUnit rateUnit) {
        return registry().newMeter(name, events, rateUnit);
    }

    public final Meter newMeter(String name, String events, TimeUnit rateUnit, Map<String, String> tags) {
        return newMeter(metricName(name, tags), events, rateUnit);
    }

    public final Meter newMeter(String name, String events, TimeUnit rateUnit) {
        return newMeter(name, events, rateUnit, Map.of());
    }

    /** A biased histogram prefers the values of the last minutes. */
    public final Histogram newHistogram(String name, boolean isBiased, Map<String, String> tags) {
        return registry().newHistogram(metricName(name, tags), isBiased);
    }

    public final Histogram newHistogram(String name) {
        return newHistogram(name, true, Map.of());
    }

    public final Timer newTimer(MetricName name, TimeUnit durationUnit, TimeUnit rateUnit) {
        return registry().newTimer(name, durationUnit, rateUnit);
    }

    public final Timer newTimer(String name, TimeUnit durationUnit, TimeUnit rateUnit, Map<String, String> tags) {
        return newTimer(metricName(name, tags), durationUnit, rateUnit);
    }

    public final Timer newTimer(String name, TimeUnit durationUnit, TimeUnit rateUnit) {
        return newTimer(name, durationUnit, rateUnit, Map.of());
    }

    public final void removeMetric(MetricName name) {
        registry().removeMetric(name);
    }

    public final void removeMetric(String name, Map<String, String> tags) {
        removeMetric(metricName(name, tags));
    }

    public final void removeMetric(String name) {
        removeMetric(name, Map.of());
    }

    private static final class SuppliedGauge<T> extends Gauge<T> {
        private final Supplier<T> supplier;

        SuppliedGauge(Supplier<T> supplier) {
            this.supplier = supplier;
        }

        @Override
        public T value() {
            return supplier.get();
        }
    }
}
