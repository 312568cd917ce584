package io.gregor.replication.internal;

import com.yammer.metrics.core.Gauge;
import java.util.stream.Stream;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** Reads the broker's gauges. Immutable. */
final class Gauges {
    private Gauges() {}

    /** The value of the gauge whose MBean name contains all these parts. */
    static Object value(String... parts) {
        return KafkaYammerMetrics.defaultRegistry().allMetrics().entrySet().stream()
                .filter(metric -> Stream.of(parts).allMatch(metric.getKey().getMBeanName()::contains))
                .map(metric -> (Gauge<?>) metric.getValue())
                .findFirst()
                .orElseThrow()
                .value();
    }
}
