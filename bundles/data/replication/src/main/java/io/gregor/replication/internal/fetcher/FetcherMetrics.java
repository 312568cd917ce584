package io.gregor.replication.internal.fetcher;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;

/** The gauges of one of Kafka's fetcher managers. Shared: any thread. */
public final class FetcherMetrics implements AutoCloseable {
    private final KafkaMetricsGroup group;
    private final Map<String, String> tags;
    private final Map<String, Supplier<Number>> gauges = new LinkedHashMap<>();

    /**
     * Registers the gauges.
     *
     * @param type the bean's type: {@code <kind>Manager}
     * @param maxLag the largest lag of any partition, in records
     * @param failedPartitions the number of failed partitions
     * @param minFetchRate the reads per second of the slowest thread
     * @param deadThreads the number of threads that have ended although they have partitions
     */
    public FetcherMetrics(
            String type,
            String clientId,
            Supplier<Number> maxLag,
            Supplier<Number> failedPartitions,
            Supplier<Number> minFetchRate,
            Supplier<Number> deadThreads) {
        group = new KafkaMetricsGroup("kafka.server", type);
        tags = Map.of("clientId", clientId);
        gauges.put("MaxLag", maxLag);
        gauges.put("FailedPartitionsCount", failedPartitions);
        gauges.put("MinFetchRate", minFetchRate);
        gauges.put("DeadThreadCount", deadThreads);
        gauges.forEach((name, gauge) -> group.newGauge(name, gauge, tags));
    }

    @Override
    public void close() {
        gauges.keySet().forEach(name -> group.removeMetric(name, tags));
    }
}
