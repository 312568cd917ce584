package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.shipped.Balancing;
import io.gregor.itest.shipped.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers become five and then three again, by the commands of {@code balance} alone, under a producer and a group. */
@LongRun(property = "gregor.it.balance", inGroup = "true")
class GrowAndShrinkIT {
    private static final int PARTITIONS = 30;
    private static final int AT_REST = 4_000;
    private static final String VALUE = "x".repeat(200);

    /** With the default, which is smaller than one segment of the loopback, large fetches have stalled for about 250 ms. */
    private static final List<String> OVER_LOOPBACK = List.of("replica.socket.receive.buffer.bytes=-1");

    private final Queue<Long> timesNs = new ConcurrentLinkedQueue<>();
    private final Queue<Exception> errors = new ConcurrentLinkedQueue<>();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sent = new AtomicInteger();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private volatile boolean isOver;

    @Test
    void noErrorReachesTheApplication(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        try (Cluster cluster = new Cluster(
                directory, Cluster.BROKERS, spec -> new GregorNode(Balancing.enable(spec.with(OVER_LOOPBACK))))) {
            cluster.start();
            cluster.topics()
                    .create("orders", PARTITIONS, "min.insync.replicas=2")
                    .forEach(one -> cluster.clients()
                            .write(
                                    one,
                                    Collections.nCopies(
                                            10 + one.partition() * one.partition() / 5, "x".repeat(100_000))));
            Map<String, Object> defaults = Map.of(
                    "bootstrap.servers", cluster.bootstrap(), "group.id", "billing", "auto.offset.reset", "earliest");
            CompletableFuture<Void> reader = Background.run(() -> consume(defaults));
            try (var producer = new KafkaProducer<>(defaults, new StringSerializer(), new StringSerializer())) {
                writer.scheduleAtFixedRate(() -> send(producer), 0, 5, TimeUnit.MILLISECONDS);
                cluster.add(4, 5);
                p99Ms(this::rest); // warms the nodes up
                move(cluster, "cluster:balance", List.of(1, 2, 3, 4, 5));
                move(cluster, "node:decommission 4 5", Cluster.BROKERS);
                List.of(4, 5).forEach(cluster::stop);
                soon().until(() -> Waits.get(cluster.admin()
                                        .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                        .nodes())
                                .size()
                        == 3);
                writer.shutdown();
                soon().until(writer::isTerminated);
            }
            assertThat(errors).isEmpty();
            soon().failFast(reader::isDone).until(() -> read.size() == sent.get());
            isOver = true;
            Waits.get(reader);
            System.out.println("PASSED: records=" + sent + " errors=0");
        } finally {
            isOver = true;
            writer.shutdownNow();
        }
    }

    private void move(Cluster cluster, String command, List<Integer> brokers) {
        double restMs = p99Ms(this::rest);
        long beganMs = System.currentTimeMillis();
        double movingMs =
                p99Ms(() -> System.out.println(new Operator(cluster.spec(1).home()).run(command + " --wait")));
        List<List<Long>> sizes = Waits.get(
                        cluster.admin().describeLogDirs(brokers).allDescriptions())
                .values()
                .stream()
                .map(disks -> disks.values().stream()
                        .flatMap(disk -> disk.replicaInfos().values().stream())
                        .map(ReplicaInfo::size)
                        .toList())
                .toList();
        var replicas = sizes.stream().mapToInt(List::size).summaryStatistics();
        var bytes = sizes.stream()
                .mapToLong(all -> all.stream().reduce(0L, Long::sum))
                .summaryStatistics();
        double skew = Math.max(bytes.getMax() / bytes.getAverage() - 1, 1 - bytes.getMin() / bytes.getAverage());
        System.out.printf(
                "%s: tookMs=%d p99AtRestMs=%.1f p99Ms=%.1f replicas=%d..%d bytesOffPercent=%.1f%n",
                command,
                System.currentTimeMillis() - beganMs,
                restMs,
                movingMs,
                replicas.getMin(),
                replicas.getMax(),
                100 * skew);
        assertThat(replicas.getMax() - replicas.getMin()).isLessThanOrEqualTo(1);
        assertThat(skew).isLessThanOrEqualTo(0.1);
        soon().untilAsserted(
                        () -> assertThat(Balancing.throttles(cluster.admin())).isEmpty());
    }

    private void rest() {
        soon().until(() -> timesNs.size() >= AT_REST);
    }

    private double p99Ms(Runnable meanwhile) {
        timesNs.clear();
        meanwhile.run();
        List<Long> sorted = timesNs.stream().sorted().toList();
        return sorted.get(sorted.size() * 99 / 100) / 1e6;
    }

    private void send(Producer<String, String> producer) {
        long beganNs = System.nanoTime();
        producer.send(new ProducerRecord<>("orders", "order-" + sent.incrementAndGet(), VALUE), (stored, fault) -> {
            timesNs.add(System.nanoTime() - beganNs);
            Optional.ofNullable(fault).ifPresent(errors::add);
        });
    }

    private void consume(Map<String, Object> settings) {
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (!isOver) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    if (record.value().equals(VALUE)) {
                        read.add(record.key());
                    }
                }
            }
        }
    }
}
