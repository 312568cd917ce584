package io.gregor.replication.internal.fetcher;

import com.yammer.metrics.core.Meter;
import io.gregor.replication.internal.logdir.ReplicaAlterLogDirsThread;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.server.metrics.KafkaMetricsGroup;

/**
 * The request and byte rates of one copying thread, under Kafka's names. Owned by its
 * {@link ReplicaAlterLogDirsThread}.
 */
public final class FetcherStats implements AutoCloseable {
    private static final String REQUESTS = "RequestsPerSec";
    private static final String BYTES = "BytesPerSec";

    private final KafkaMetricsGroup group = new KafkaMetricsGroup("kafka.server", "FetcherStats");
    private final Map<String, String> tags;
    private final Meter requests;
    private final Meter bytes;

    /** Registers the meters of a thread that reads this broker's own logs. */
    public FetcherStats(String threadName) {
        tags = Map.of("clientId", threadName, "brokerHost", "localhost", "brokerPort", "-1");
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

    @Override
    public void close() {
        group.removeMetric(REQUESTS, tags);
        group.removeMetric(BYTES, tags);
    }
}
