package io.gregor.storage.internal;

import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.util.Set;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/** Removes the metrics that Kafka's log manager leaves registered after shutdown. Immutable. */
final class StorageMetrics {
    private static final Set<String> LEFT_BEHIND =
            Set.of("Log", "LogManager", "LogCleaner", "LogCleanerManager", "cleaner-io");

    private StorageMetrics() {}

    /** A gauge keeps its first object, so without this a node restarted in the same JVM would report the old logs. */
    static void removeLeftovers() {
        MetricsRegistry registry = KafkaYammerMetrics.defaultRegistry();
        for (MetricName name : registry.allMetrics().keySet()) {
            if (name.getGroup().equals("kafka.log") && LEFT_BEHIND.contains(name.getType())) {
                registry.removeMetric(name);
            }
        }
    }
}
