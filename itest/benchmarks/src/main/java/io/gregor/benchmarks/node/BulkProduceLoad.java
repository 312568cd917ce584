package io.gregor.benchmarks.node;

import static io.gregor.benchmarks.node.Clients.Transport.BORINGSSL;
import static io.gregor.benchmarks.node.Clients.Transport.DEFAULT;
import static io.gregor.benchmarks.node.Clients.Transport.TLS;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.FreshTopic;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Shape;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One {@code KafkaProducer} that sends as fast as it can. Owned by the main thread. */
record BulkProduceLoad(Options options, WarmUp warmUp) implements Load {
    private static final String TOPIC = "produced";
    private static final int VALUES = 1_024;

    private record Variant(String name, int valueBytes, int batchKb, String compression, Clients.Transport transport) {
        boolean isPlain() {
            return compression.equals("none") && transport == DEFAULT;
        }
    }

    @Override
    public Shape shape() {
        return Shape.WARM_NODE;
    }

    @Override
    public void prepare(Cluster cluster) throws Exception {
        warmUp.with(cluster, List.of(SmallRequest.PRODUCE));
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
        return Stream.of(
                        new Variant("1 KB records in 16 KB batches", 1_024, 16, "none", DEFAULT),
                        new Variant("1 KB records in 128 KB batches", 1_024, 128, "none", DEFAULT),
                        new Variant("100 B records in 16 KB batches", 100, 16, "none", DEFAULT),
                        new Variant("1 KB records with lz4", 1_024, 128, "lz4", DEFAULT),
                        new Variant("1 KB records over TLS", 1_024, 128, "none", TLS),
                        new Variant("1 KB records over BoringSSL", 1_024, 128, "none", BORINGSSL))
                .map(variant -> new Case(variant.name(), "MB", cluster -> measure(cluster, variant)))
                .toList();
    }

    private Sample measure(Cluster cluster, Variant variant) throws Exception {
        byte[][] values = values(variant.valueBytes());
        Duration time = options.window().multipliedBy(2);
        long maxBytes = options.windowBytes();
        Sample sample;
        try (FreshTopic topic = FreshTopic.of(cluster, TOPIC, PARTITIONS);
                var producer = new Clients(cluster, variant.transport())
                        .producer(variant.batchKb() * 1_024, variant.compression())) {
            send(producer, values, time.dividedBy(10), maxBytes / 10);
            topic.touchMemory(maxBytes);
            sample = Sample.of(cluster, () -> send(producer, values, time, maxBytes) / 1e6);
        }
        return variant.isPlain()
                ? sample.withBulkFigures(Goal.atMost(0.5), Goal.atLeast(1.3))
                : sample.withBulkFigures(Goal.atMost(0.6), Goal.NONE);
    }

    /** Sends until a limit is reached, waits for all acknowledgements, and returns the bytes of the values. */
    private static long send(KafkaProducer<byte[], byte[]> producer, byte[][] values, Duration maxTime, long maxBytes)
            throws Exception {
        AtomicReference<Exception> failure = new AtomicReference<>();
        Callback callback = (metadata, fault) -> {
            if (fault != null) {
                failure.compareAndSet(null, fault);
            }
        };
        long endNs = System.nanoTime() + maxTime.toNanos();
        long bytes = 0;
        do {
            for (int i = 0; i < values.length && failure.get() == null; i++) {
                producer.send(new ProducerRecord<>(TOPIC, values[i]), callback);
                bytes += values[i].length;
            }
        } while (bytes < maxBytes && System.nanoTime() - endNs < 0 && failure.get() == null);
        producer.flush();
        if (failure.get() != null) {
            throw failure.get();
        }
        return bytes;
    }

    /** Different values of JSON-like text with random numbers, so that they compress as events do. */
    static byte[][] values(int valueBytes) {
        Random random = new Random(0);
        byte[][] values = new byte[VALUES][];
        Arrays.setAll(values, index -> {
            StringBuilder text = new StringBuilder();
            while (text.length() < valueBytes) {
                text.append("{\"customer\":" + random.nextInt(1_000_000) + ",\"item\":\""
                        + Long.toHexString(random.nextLong()) + "\",\"quantity\":" + random.nextInt(10)
                        + ",\"status\":\"ordered\"}");
            }
            return text.substring(0, valueBytes).getBytes(StandardCharsets.US_ASCII);
        });
        return values;
    }
}
