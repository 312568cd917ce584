package io.gregor.itest.longrun.rollouts;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A producer with default settings, which writes to each of its partitions every 20 ms. Shared: any thread. */
final class PacedProducer implements AutoCloseable {
    private final Queue<Exception> errors = new ConcurrentLinkedQueue<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong longestNs = new AtomicLong();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final KafkaProducer<String, String> producer;

    PacedProducer(Cluster cluster, List<TopicPartition> partitions) {
        producer = cluster.clients().producer();
        var unused = thread.scheduleWithFixedDelay(() -> partitions.forEach(this::send), 0, 20, TimeUnit.MILLISECONDS);
        takeLongestPauseMs();
    }

    private void send(TopicPartition partition) {
        long sentNs = System.nanoTime();
        var unused = producer.send(
                new ProducerRecord<>(partition.topic(), partition.partition(), null, "x"), (stored, error) -> {
                    if (error != null) {
                        errors.add(error);
                    }
                    longestNs.accumulateAndGet(System.nanoTime() - sentNs, Math::max);
                    acknowledged.incrementAndGet();
                });
    }

    /** Waits for progress, asserts that no write has failed, and returns the longest wait of a record since the last call. */
    long takeLongestPauseMs() {
        long before = acknowledged.get();
        soon().until(() -> acknowledged.get() > before + 10);
        producer.flush();
        assertThat(errors).isEmpty();
        return TimeUnit.NANOSECONDS.toMillis(longestNs.getAndSet(0));
    }

    long acknowledged() {
        return acknowledged.get();
    }

    @Override
    public void close() {
        thread.shutdown();
        soon().until(thread::isTerminated);
        producer.close(Duration.ZERO);
    }
}
