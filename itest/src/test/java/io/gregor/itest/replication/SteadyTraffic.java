package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A producer with default settings that writes rising numbers to some partitions, and a consumer that checks them.
 * Owned by the test thread; each client has a thread of its own.
 */
public final class SteadyTraffic implements AutoCloseable {
    private static final long INTERVAL_MS = 50;

    private final Cluster cluster;
    private final List<TopicPartition> partitions;
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final CompletableFuture<Void> reader;
    private final AtomicInteger sent = new AtomicInteger();
    private final Map<TopicPartition, Integer> read = new ConcurrentHashMap<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    /** Starts at the current end of the partitions. */
    public SteadyTraffic(Cluster cluster, List<TopicPartition> partitions) {
        this.cluster = cluster;
        this.partitions = partitions;
        KafkaConsumer<String, String> consumer = cluster.clients().consumer("auto.offset.reset=none");
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach(consumer::seek);
        partitions.forEach(partition -> read.put(partition, 0));
        producer = cluster.clients().producer();
        reader = Background.run(() -> consume(consumer));
        writer.scheduleWithFixedDelay(this::produce, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void produce() {
        String value = String.valueOf(sent.getAndIncrement());
        try {
            for (TopicPartition partition : partitions) {
                producer.send(
                        new ProducerRecord<>(partition.topic(), partition.partition(), null, value),
                        (written, error) -> {
                            if (error != null) {
                                errors.add(error);
                            }
                        });
            }
        } catch (RuntimeException error) {
            errors.add(error);
        }
    }

    private void consume(KafkaConsumer<String, String> consumer) {
        try (consumer) {
            while (!isClosed) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    assertThat(record.value())
                            .as("%s at offset %d", partition, record.offset())
                            .isEqualTo(read.get(partition).toString());
                    read.merge(partition, 1, Integer::sum);
                }
            }
        } catch (RuntimeException | AssertionError error) {
            errors.add(error);
        }
    }

    /** Waits until records that are yet to be sent have been read from each partition. */
    public void awaitProgress() {
        awaitRead(sent.get() + 5);
    }

    private void awaitRead(int count) {
        soon().failFast(() -> assertThat(errors).isEmpty())
                .untilAsserted(() -> assertThat(read)
                        .allSatisfy((partition, records) -> assertThat(records)
                                .as("records of %s", partition)
                                .isGreaterThanOrEqualTo(count)));
    }

    /** Stops writing. Asserts that no client saw an error, each record came once and in order, and the replicas agree. */
    public void assertIntact() {
        awaitProgress();
        writer.shutdown();
        soon().until(writer::isTerminated);
        producer.flush();
        awaitRead(sent.get());
        partitions.forEach(cluster.logs()::assertSame);
        assertThat(errors).isEmpty();
    }

    @Override
    public void close() {
        isClosed = true;
        writer.shutdownNow();
        producer.close(Duration.ZERO);
        get(reader);
    }
}
