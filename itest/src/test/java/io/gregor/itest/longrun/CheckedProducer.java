package io.gregor.itest.longrun;

import io.gregor.testkit.history.Sighting;
import io.gregor.testkit.history.Writer;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Owned by its client thread; any thread may read the counters. Writes with acks=all and tells the history. All its
 * instances are one {@link Writer} that never reports a failure, so no duplicate and no other order is excused.
 */
final class CheckedProducer {
    private static final int NO_TIMEOUT_MS = 900_000;

    private final String name;
    private final CheckedLoad load;
    private final Random random;
    private final Map<String, Object> settings;
    private final AtomicLong commits = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final Writer writer;

    CheckedProducer(String name, CheckedLoad load, long seed) {
        this.name = name;
        this.load = load;
        random = new Random(seed);
        writer = load.history().writer(name);
        settings = load.settings(name);
        settings.putAll(Map.of(
                "acks",
                "all",
                "enable.idempotence",
                true,
                "linger.ms",
                0,
                "delivery.timeout.ms",
                NO_TIMEOUT_MS,
                "max.block.ms",
                NO_TIMEOUT_MS));
    }

    long commits() {
        return commits.get();
    }

    /** Records that are sent and have no outcome yet. */
    int inFlight() {
        return inFlight.get();
    }

    /** Writes single records until the load stops. Every error fails the run. */
    void writeRecords() {
        try (var producer = open()) {
            while (load.pace().awaitTurn(200)) {
                load.watch(send(producer).thenRun(commits::incrementAndGet));
            }
        }
    }

    /** Writes transactions until the load stops, and aborts one in three. */
    void writeTransactions() {
        writeTransactions(NO_TIMEOUT_MS);
    }

    /**
     * Gives up a transaction after an error or {@code maxBlockMs}, and continues with a new producer of the same
     * transactional id, as an application that crashes does.
     */
    void writeTransactions(int maxBlockMs) {
        settings.putAll(
                Map.of("transactional.id", name, "transaction.timeout.ms", NO_TIMEOUT_MS, "max.block.ms", maxBlockMs));
        while (!load.isClosed()) {
            var producer = open();
            try {
                initTransactions(producer);
                while (load.pace().awaitTurn(700)) {
                    writeTransaction(producer);
                }
                return;
            } catch (KafkaException error) {
                load.gaveUp(name, error);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    private static void initTransactions(KafkaProducer<String, String> producer) {
        Patience.until("initTransactions returns")
                .ignoreException(TimeoutException.class)
                .untilAsserted(producer::initTransactions);
    }

    private void writeTransaction(KafkaProducer<String, String> producer) {
        writer.beginTransaction();
        producer.beginTransaction();
        for (int left = 2 + random.nextInt(4); left > 0; left--) {
            send(producer);
        }
        producer.flush();
        if (random.nextInt(3) == 0) {
            producer.abortTransaction();
        } else {
            writer.commitTransaction(producer::commitTransaction);
            commits.incrementAndGet();
        }
    }

    private CompletableFuture<Void> send(KafkaProducer<String, String> producer) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        TopicPartition partition = CheckedLoad.PARTITIONS.get(random.nextInt(CheckedLoad.PARTITIONS.size()));
        int record = writer.send(partition, 0);
        producer.send(
                new ProducerRecord<>(CheckedLoad.TOPIC, partition.partition(), null, String.valueOf(record)),
                (metadata, error) -> {
                    inFlight.decrementAndGet();
                    if (error == null) {
                        writer.acknowledged(new Sighting(partition, metadata.offset(), record));
                        outcome.complete(null);
                    } else {
                        outcome.completeExceptionally(error);
                    }
                });
        inFlight.incrementAndGet();
        return outcome;
    }

    private KafkaProducer<String, String> open() {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
