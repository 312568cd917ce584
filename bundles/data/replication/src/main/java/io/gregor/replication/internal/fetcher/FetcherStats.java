package io.gregor.replication.internal.fetcher;

import com.yammer.metrics.core.Meter;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.internals.MetricsUtils;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;

/** The request rate, byte rate and lag of one fetcher or directory mover, under Kafka's names. Owned by its thread. */
public final class FetcherStats implements AutoCloseable {
    private static final String REQUESTS = "RequestsPerSec";
    private static final String BYTES = "BytesPerSec";
    private static final String LAG = "ConsumerLag";

    private final KafkaMetricsGroup group = new KafkaMetricsGroup("kafka.server", "FetcherStats");
    private final KafkaMetricsGroup lags = new KafkaMetricsGroup("kafka.server", "FetcherLagMetrics");
    private final String threadName;
    private final Map<String, String> tags;
    private final Meter requests;
    private final Meter bytes;

    /** Registers the meters of a thread that reads from this address. */
    public FetcherStats(String threadName, String host, int port) {
        this.threadName = threadName;
        tags = MetricsUtils.getTags("clientId", threadName, "brokerHost", host, "brokerPort", Integer.toString(port));
        requests = group.newMeter(REQUESTS, "requests", TimeUnit.SECONDS, tags);
        bytes = group.newMeter(BYTES, "bytes", TimeUnit.SECONDS, tags);
    }

    public void read(int count) {
        requests.mark();
        bytes.mark(count);
    }

    public double requestRate() {
        return requests.oneMinuteRate();
    }

    void addLag(TopicPartition partition, Supplier<Long> records) {
        lags.newGauge(LAG, records, lagTags(partition));
    }

    void removeLag(TopicPartition partition) {
        lags.removeMetric(LAG, lagTags(partition));
    }

    private Map<String, String> lagTags(TopicPartition partition) {
        return MetricsUtils.getTags(
                "clientId",
                threadName,
                "topic",
                partition.topic(),
                "partition",
                Integer.toString(partition.partition()));
    }

    @Override
    public void close() {
        group.removeMetric(REQUESTS, tags);
        group.removeMetric(BYTES, tags);
    }
}
