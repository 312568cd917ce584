package io.gregor.benchmarks.node;

import static io.gregor.benchmarks.node.Clients.Transport.BORINGSSL;
import static io.gregor.benchmarks.node.Clients.Transport.DEFAULT;
import static io.gregor.benchmarks.node.Clients.Transport.TLS;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Reads a topic that is in the page cache, again and again. Owned by the main thread. */
final class BulkFetchLoad implements Load {
    private static final MemoryRecords BATCH = Request.batch(128, 1_000);
    private static final int PARTITION_MAX_BYTES = 1 << 20;
    private static final Goal CPU_GOAL = Goal.atMost(0.6);

    private final Options options;
    private final WarmUp warmUp;
    private final String topic;
    private final Map<Cluster, List<Cluster.Partition>> partitions = new HashMap<>();

    BulkFetchLoad(Options options, WarmUp warmUp) {
        this.options = options;
        this.warmUp = warmUp;
        topic = "fetched-" + options.number("--window-mb");
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.FETCH));
        boolean isFilled = !cluster.node(1).partitionDirectories(topic).isEmpty();
        partitions.put(cluster, cluster.topic(topic, PARTITIONS));
        if (isFilled) {
            return;
        }
        for (Cluster.Partition partition : partitions.get(cluster)) {
            try (Connections producer = Connections.producing(List.of(partition), 1, BATCH)) {
                producer.run(Duration.ofHours(1), options.windowBytes() / PARTITIONS / BATCH.sizeInBytes());
            }
        }
    }

    @Override
    public int maxWarmUps() {
        return 4;
    }

    @Override
    public boolean isSteady() {
        return true;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                new Case("consumer", "MB", cluster -> consume(cluster, DEFAULT)),
                new Case("consumer over TLS", "MB", cluster -> consume(cluster, TLS)),
                new Case("consumer over BoringSSL", "MB", cluster -> consume(cluster, BORINGSSL)),
                new Case("raw socket", "MB", this::fetch));
    }

    private Sample consume(Cluster cluster, Clients.Transport transport) throws Exception {
        try (var consumer = new Clients(cluster, transport).consumer(topic)) {
            long records = consumer.endOffsets(consumer.assignment()).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            return Sample.of(cluster, () -> {
                        long endNs = System.nanoTime() + options.window().toNanos();
                        long bytes = 0;
                        do {
                            bytes += readAll(consumer, records);
                        } while (System.nanoTime() - endNs < 0);
                        return bytes / 1e6;
                    })
                    .withBulkFigures(CPU_GOAL, Goal.NONE);
        }
    }

    /** Returns the bytes of the values. */
    private long readAll(KafkaConsumer<byte[], byte[]> consumer, long records) {
        consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
        long bytes = 0;
        for (long left = records; left > 0; ) {
            var polled = consumer.poll(Duration.ofMillis(Connections.SILENCE_LIMIT_MS));
            if (polled.isEmpty()) {
                throw new IllegalStateException("the consumer misses records=" + left + " of topic=" + topic);
            }
            left -= polled.count();
            for (var record : polled) {
                bytes += record.value().length;
            }
        }
        return bytes;
    }

    private Sample fetch(Cluster cluster) throws Exception {
        try (Connections connection =
                new Connections(List.of(Request.fetch(partitions.get(cluster), PARTITION_MAX_BYTES)), 1)) {
            connection.run(options.window().dividedBy(20), Long.MAX_VALUE);
            long beforeBytes = connection.receivedBytes();
            return Sample.of(cluster, () -> {
                        connection.run(options.window(), Long.MAX_VALUE);
                        return (connection.receivedBytes() - beforeBytes) / 1e6;
                    })
                    .withBulkFigures(CPU_GOAL, Goal.NONE);
        }
    }
}
