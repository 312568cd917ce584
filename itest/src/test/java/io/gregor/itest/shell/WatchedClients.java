package io.gregor.itest.shell;

import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Real clients that work on in the background, for {@code client:explain} to watch. Owned by the test thread. */
public final class WatchedClients implements AutoCloseable {
    private final Cluster cluster;
    private final List<Runnable> stops = new ArrayList<>();

    public WatchedClients(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a record after each pause, and does not wait for it. */
    public void produce(String clientId, String topic, int bytes, long pauseMs, String... settings) {
        KafkaProducer<String, String> producer = producer(clientId, settings);
        String value = "x".repeat(bytes);
        repeat(pauseMs, () -> producer.send(new ProducerRecord<>(topic, value)), () -> producer.close(Duration.ZERO));
    }

    public KafkaProducer<String, String> producer(String clientId, String... settings) {
        return cluster.clients().producer(with(clientId, settings));
    }

    /** Polls a topic as a member of a group, with a pause after each poll. Returns the number of records so far. */
    public AtomicLong consume(String clientId, String topic, long pauseMs, String... settings) {
        KafkaConsumer<String, String> consumer = cluster.clients().consumer(with(clientId, settings));
        consumer.subscribe(List.of(topic));
        AtomicLong records = new AtomicLong();
        repeat(
                pauseMs,
                () -> records.addAndGet(consumer.poll(Duration.ofMillis(500)).count()),
                () -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        return records;
    }

    /** Repeats a step on a thread of its own, also after it has failed. */
    public void repeat(long pauseMs, Callable<?> step, Runnable atEnd) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        var unused = thread.scheduleWithFixedDelay(
                () -> new FutureTask<>(step).run(), 0, Math.max(1, pauseMs * 1_000), TimeUnit.MICROSECONDS);
        stops.add(() -> {
            thread.shutdownNow();
            Waits.soon().until(thread::isTerminated);
            atEnd.run();
        });
    }

    private static String[] with(String clientId, String... settings) {
        return Stream.concat(Stream.of("client.id=" + clientId), Stream.of(settings))
                .toArray(String[]::new);
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
