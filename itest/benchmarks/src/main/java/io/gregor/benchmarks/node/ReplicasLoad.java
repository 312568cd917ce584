package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Connections;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.WrittenPages;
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
    private static final String TOPIC = Cluster.REPLICATED_TOPIC;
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
            Sample sample = window(cluster, Request.SMALL_BATCH, WARM_UP_WINDOW, Long.MAX_VALUE);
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
        Sample sample = window(cluster, Request.SMALL_BATCH, options.window().multipliedBy(2), Long.MAX_VALUE);
        return sample.with("CPU per request, us", sample.microsPerUnit(), CPU_GOAL)
                .with("the same without the JIT compilers", sample.microsPerUnitWithoutCompilers())
                .with("requests/s", sample.unitsPerSecond());
    }

    private Sample bulk(Cluster cluster) throws Exception {
        int batchBytes = BULK_BATCH.sizeInBytes();
        Sample sample =
                window(cluster, BULK_BATCH, options.window().multipliedBy(2), options.windowBytes() / batchBytes);
        WrittenPages.discard(cluster, TOPIC);
        return sample.with("CPU per GB, s", sample.microsPerUnit() * 1_000 / batchBytes, CPU_GOAL)
                .with("the same without the JIT compilers", sample.microsPerUnitWithoutCompilers() * 1_000 / batchBytes)
                .with("MB/s", sample.unitsPerSecond() * batchBytes / 1e6);
    }

    private Sample window(Cluster cluster, MemoryRecords batch, Duration time, long maxRequests) throws Exception {
        Sample sample;
        try (Connections producers = Connections.producing(partitions.get(cluster), CONNECTIONS, batch);
                var consumer = new Clients(cluster, false).consumer(TOPIC)) {
            consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
            int recordsEach = batch.batches().iterator().next().countOrNull();
            produceAndConsume(() -> producers.run(time.dividedBy(20), maxRequests / 20), recordsEach, consumer);
            sample = Sample.of(
                    cluster, () -> produceAndConsume(() -> producers.run(time, maxRequests), recordsEach, consumer));
        }
        cluster.checkInSync(TOPIC);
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
                throw new IllegalStateException("the consumer misses records of topic=" + TOPIC);
            }
        }
        return producing.get().getTotalCount();
    }
}
