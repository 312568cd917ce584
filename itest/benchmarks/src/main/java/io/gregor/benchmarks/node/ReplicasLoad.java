package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.FreshTopic;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Produces to three replicas with {@code acks=all} while a consumer reads every record. Owned by the main thread. */
final class ReplicasLoad implements Load {
    private static final String TOPIC = "replicated";
    private static final String BULK_TOPIC = "replicated-in-bulk";
    private static final int CONNECTIONS = 16;
    private static final int BULK_RECORDS = 128;
    private static final MemoryRecords BULK_BATCH = Request.batch(BULK_RECORDS, 1_000);
    private static final int WARM_UP_REQUESTS = 100_000;
    private static final int MAX_WARM_UP_SECONDS = 360;
    private static final int QUIET_WINDOWS = 2;
    private static final Duration WARM_UP_WINDOW = Duration.ofSeconds(5);
    private static final Goal CPU_GOAL = Goal.atMost(0.6);

    private final Options options;
    private final Map<Cluster, List<Cluster.Partition>> partitions = new HashMap<>();

    private record Written(Cluster cluster, String name, List<Cluster.Partition> partitions) {}

    ReplicasLoad(Options options) {
        this.options = options;
    }

    @Override
    public Shape shape() {
        return Shape.THREE_NODES;
    }

    /** Three JVMs compile on the same cores, so their compilers are busy for longer than those of one node. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        partitions.put(cluster, cluster.topic(TOPIC, PARTITIONS));
        long count = WarmUp.scaled(options, WARM_UP_REQUESTS);
        long maxSeconds = WarmUp.scaled(options, MAX_WARM_UP_SECONDS);
        long startNs = System.nanoTime();
        long sent = 0;
        int quietWindows = 0;
        while ((sent < count || quietWindows < QUIET_WINDOWS) && Steps.secondsSince(startNs) < maxSeconds) {
            Sample sample = smallWindow(cluster, WARM_UP_WINDOW);
            sent += (long) sample.work();
            quietWindows = sample.isCompiling() ? 0 : quietWindows + 1;
            Steps.progress(cluster.target() + ": warm-up with replicas, " + sent + " requests, JIT "
                    + Math.round(sample.cpu().compilerPercent()) + " %");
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
                new Case("three replicas and a consumer, one record of 100 B", "request", this::small),
                new Case("three replicas and a consumer, 128 records of 1 KB", "request", this::bulk));
    }

    private Sample small(Cluster cluster) throws Exception {
        Sample sample = smallWindow(cluster, options.window().multipliedBy(2));
        return sample.withCpu("CPU per request, us", 1, CPU_GOAL).with("requests/s", sample.unitsPerSecond());
    }

    private Sample bulk(Cluster cluster) throws Exception {
        int batchBytes = BULK_BATCH.sizeInBytes();
        try (FreshTopic topic = FreshTopic.of(cluster, BULK_TOPIC, PARTITIONS)) {
            topic.touchMemory(options.windowBytes());
            Sample sample = window(
                    new Written(cluster, BULK_TOPIC, topic.partitions()),
                    BULK_BATCH,
                    options.window().multipliedBy(2),
                    options.windowBytes() / batchBytes);
            return sample.withCpu("CPU per GB, s", 1e3 / batchBytes, CPU_GOAL)
                    .with("MB/s", sample.unitsPerSecond() * batchBytes / 1e6);
        }
    }

    private Sample smallWindow(Cluster cluster, Duration time) throws Exception {
        return window(new Written(cluster, TOPIC, partitions.get(cluster)), Request.SMALL_BATCH, time, Long.MAX_VALUE);
    }

    private static Sample window(Written topic, MemoryRecords batch, Duration time, long maxRequests) throws Exception {
        Sample sample;
        try (Connections producers = Connections.producing(topic.partitions(), CONNECTIONS, batch);
                var consumer = new Clients(topic.cluster()).consumer(topic.name())) {
            consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
            int recordsEach = batch.batches().iterator().next().countOrNull();
            produceAndConsume(() -> producers.run(time.dividedBy(20), maxRequests / 20), recordsEach, consumer);
            sample = Sample.of(
                    topic.cluster(),
                    () -> produceAndConsume(() -> producers.run(time, maxRequests), recordsEach, consumer));
        }
        topic.cluster().checkInSync(topic.name());
        return sample;
    }

    /** Produces on a second thread. Returns the number of requests when the consumer has all their records. */
    private static long produceAndConsume(
            Callable<Histogram> produce, int recordsEach, KafkaConsumer<byte[], byte[]> consumer) throws Exception {
        FutureTask<Histogram> producing = new FutureTask<>(produce);
        new Thread(producing, "producers").start();
        long consumed = 0;
        long lastRecordNs = System.nanoTime();
        while (!producing.isDone() || consumed < producing.get().getTotalCount() * recordsEach) {
            int count = consumer.poll(Duration.ofMillis(10)).count();
            consumed += count;
            if (count > 0) {
                lastRecordNs = System.nanoTime();
            } else if (Steps.secondsSince(lastRecordNs) * 1_000 > Connections.SILENCE_LIMIT_MS) {
                throw new IllegalStateException("the consumer misses records");
            }
        }
        return producing.get().getTotalCount();
    }
}
