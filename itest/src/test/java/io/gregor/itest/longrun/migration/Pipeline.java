package io.gregor.itest.longrun.migration;

import io.gregor.itest.Background;
import io.gregor.itest.longrun.Pace;
import io.gregor.itest.longrun.Patience;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Shared: any thread. Applications that read the numbered records of the Java producer: a share group, and two loops
 * that copy them in transactions. None handles an exception, so the first one fails the run.
 *
 * <p>After an abort, a loop goes on from its committed offsets. A wrong offset thus shows as a gap or a duplicate.
 */
final class Pipeline implements AutoCloseable {
    static final String SOURCE = "java";
    static final String SHARE_GROUP = "share";

    /** Each names a topic, a group and a transactional id. Consecutive names have different coordinators. */
    static final List<String> COPIES = List.of("copy-1", "copy-2");

    private static final String COMMITTED = "committed";
    private static final int PAUSE_MS = 1000;
    private static final Duration POLL = Duration.ofMillis(500);

    private final Map<String, Object> client;
    private final Pace pace = new Pace();
    private final BitSet delivered = new BitSet();
    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicInteger aborts = new AtomicInteger();
    private final CompletableFuture<?> running;

    /** Starts the applications. */
    Pipeline(Map<String, Object> client) {
        this.client = client;
        running = CompletableFuture.anyOf(
                Background.run(() -> copy(COPIES.get(0), "classic")),
                Background.run(() -> copy(COPIES.get(1), "consumer")),
                Background.run(this::share));
    }

    /** Waits until the share group and a new reader of the copies have all records below this number. */
    void assertComplete(int end) {
        Map<String, BitSet> copied = Map.of(COPIES.get(0), new BitSet(), COPIES.get(1), new BitSet());
        try (var reader = consumer(Map.of("max.poll.records", 100_000, "fetch.max.wait.ms", 100))) {
            reader.assign(COPIES.stream()
                    .flatMap(topic -> reader.partitionsFor(topic).stream())
                    .map(one -> new TopicPartition(one.topic(), one.partition()))
                    .toList());
            Patience.until("the first record that each copy and the share group lack is at least " + end)
                    .until(
                            () -> {
                                // Throws if an application has ended.
                                running.getNow(null);
                                reader.poll(POLL).forEach(record -> check(record, copied.get(record.topic())));
                                return List.of(
                                        copied.get(COPIES.get(0)).nextClearBit(0),
                                        copied.get(COPIES.get(1)).nextClearBit(0),
                                        firstUndelivered());
                            },
                            gaps -> gaps.stream().allMatch(gap -> gap >= end));
        }
    }

    private static void check(ConsumerRecord<String, String> record, BitSet earlier) {
        int number = Integer.parseInt(record.key());
        if (!record.value().equals(COMMITTED) || earlier.get(number)) {
            throw new AssertionError("read_committed returns an aborted or repeated record: " + record);
        }
        earlier.set(number);
    }

    private void copy(String name, String groupProtocol) {
        try (var consumer = consumer(Map.of("group.id", name, "group.protocol", groupProtocol));
                var producer = new KafkaProducer<>(
                        settings(Map.of("transactional.id", name)), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of(SOURCE));
            int transactions = 0;
            while (pace.awaitTurn(PAUSE_MS)) {
                ConsumerRecords<String, String> records = consumer.poll(POLL);
                if (records.isEmpty()) {
                    continue;
                }
                boolean isAborted = ++transactions % 3 == 0;
                producer.beginTransaction();
                records.forEach(record ->
                        producer.send(new ProducerRecord<>(name, record.key(), isAborted ? "aborted" : COMMITTED)));
                producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                producer.flush();
                if (isAborted) {
                    producer.abortTransaction();
                    aborts.incrementAndGet();
                    consumer.committed(consumer.assignment())
                            .forEach((partition, offset) ->
                                    consumer.seek(partition, offset == null ? 0 : offset.offset()));
                } else {
                    producer.commitTransaction();
                    commits.incrementAndGet();
                }
            }
        }
    }

    private void share() {
        try (var consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", SHARE_GROUP)), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(SOURCE));
            while (pace.awaitTurn(PAUSE_MS)) {
                consumer.poll(POLL).forEach(this::deliver);
            }
        }
    }

    private synchronized void deliver(ConsumerRecord<String, String> record) {
        delivered.set(Integer.parseInt(record.key()));
    }

    private synchronized int firstUndelivered() {
        return delivered.nextClearBit(0);
    }

    private KafkaConsumer<String, String> consumer(Map<String, Object> own) {
        Map<String, Object> settings = settings(own);
        settings.putAll(Map.of(
                "isolation.level", "read_committed", "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(own);
        return settings;
    }

    @Override
    public String toString() {
        return "commits=" + commits + " aborts=" + aborts + " shared=" + firstUndelivered();
    }

    @Override
    public void close() {
        pace.stop();
    }
}
