package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Steps;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Kafka's producers at a fixed rate, and consumer groups that read and commit all of it. A record's time runs from when it
 * was due until a poll returns it. Owned by the main thread, which sends; each consumer has a thread.
 */
final class SteadyTraffic implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final String topic;
    private final byte[][] values;
    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<CompletableFuture<Void>> consumers = new ArrayList<>();
    private final Recorder timesUs = new Recorder(3);
    private final AtomicLong unread = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    SteadyTraffic(String topic, int valueBytes) {
        this.topic = topic;
        values = BulkProduceLoad.values(valueBytes);
    }

    void add(KafkaProducer<byte[], byte[]> producer) {
        producers.add(producer);
        producer.partitionsFor(topic);
    }

    /** Returns when the only member of this group waits at the end of all partitions. */
    void add(KafkaConsumer<byte[], byte[]> member) throws Exception {
        member.subscribe(List.of(topic));
        Steps.poll("an assignment of topic=" + topic, () -> {
            member.poll(POLL);
            return !member.assignment().isEmpty();
        });
        member.endOffsets(member.assignment()).forEach(member::seek);
        consumers.add(CompletableFuture.runAsync(() -> consume(member), task -> new Thread(task, "consumer").start()));
    }

    private void consume(KafkaConsumer<byte[], byte[]> member) {
        try (member) {
            while (!ended.isDone()) {
                var records = member.poll(POLL);
                long nowNs = System.nanoTime();
                records.forEach(record -> timesUs.recordValue(
                        (nowNs - ByteBuffer.wrap(record.value()).getLong()) / 1_000));
                unread.addAndGet(-records.count());
            }
        } catch (RuntimeException fault) {
            ended.completeExceptionally(fault);
        }
    }

    /** The producers take turns with a burst of records each. Returns how many were sent, when all groups have read them. */
    long run(int recordsPerSecond, int burst, Duration time) throws Exception {
        timesUs.reset();
        long startNs = System.nanoTime();
        long turns = Math.max(1, recordsPerSecond * time.toMillis() / 1_000 / burst);
        for (long turn = 0; turn < turns && !ended.isDone(); turn++) {
            long dueNs = startNs + turn * burst * 1_000_000_000L / recordsPerSecond;
            Steps.letPass(Duration.ofNanos(dueNs - System.nanoTime()));
            for (int i = 0; i < burst; i++) {
                send(
                        producers.get((int) (turn % producers.size())),
                        values[(int) ((turn * burst + i) % values.length)],
                        dueNs);
            }
        }
        Steps.poll("the consumers of topic=" + topic, () -> unread.get() == 0 || ended.isDone());
        ended.getNow(null);
        return turns * burst;
    }

    private void send(KafkaProducer<byte[], byte[]> producer, byte[] value, long dueNs) {
        unread.addAndGet(consumers.size());
        var unused = producer.send(
                new ProducerRecord<>(
                        topic, ByteBuffer.wrap(value).putLong(dueNs).array()),
                (stored, fault) -> {
                    if (fault != null) {
                        ended.completeExceptionally(fault);
                    }
                });
    }

    /** The records' times of the last run. It can be asked once. */
    Histogram timesUs() {
        return timesUs.getIntervalHistogram();
    }

    @Override
    public void close() {
        ended.complete(null);
        producers.forEach(producer -> producer.close(Duration.ZERO));
        consumers.forEach(CompletableFuture::join);
    }
}
