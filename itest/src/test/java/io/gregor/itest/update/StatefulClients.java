package io.gregor.itest.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.longrun.Pace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Clients that notice if a coordinator forgets anything: a transactional producer, a member of a group of each protocol,
 * a share consumer, and an admin client. Each has a thread, and ends at its first error. Owned by the test thread.
 */
public final class StatefulClients implements AutoCloseable {
    /** Members learn of a rebalance at once, and deleted topics give their files back. */
    public static final List<String> NODE_SETTINGS = List.of(
            "group.consumer.min.heartbeat.interval.ms=500",
            "group.consumer.heartbeat.interval.ms=500",
            "group.share.min.heartbeat.interval.ms=500",
            "group.share.heartbeat.interval.ms=500",
            "log.initial.task.delay.ms=500",
            "log.segment.delete.delay.ms=500");

    /** Consecutive numbers in committed transactions, between aborted ones. */
    private static final TopicPartition LEDGER = new TopicPartition("ledger", 0);

    /** A topic with consecutive numbers, and its share group. */
    private static final String JOBS = "jobs";

    /** Also the names of their groups. */
    private static final List<String> PROTOCOLS = List.of("classic", "consumer");

    private static final String TRANSACTIONS = "transactions";
    private static final int ABORTED = -1;
    private static final long PAUSE_MS = 100;
    private static final Duration POLL = Duration.ofMillis(200);

    private final Map<String, Object> connection;
    private final Pace pace = new Pace();
    private final Map<String, Client> clients = new LinkedHashMap<>();

    /** The count is that of the completed steps, which is also the next number. */
    private record Client(AtomicInteger count, CompletableFuture<Void> end) {}

    /** Takes the settings with which all clients connect. Their topics get the default number of replicas. */
    public StatefulClients(Map<String, Object> connection) {
        this.connection = connection;
    }

    /** Returns when all clients work. */
    public void start() {
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(settings(Map.of()))) {
            Waits.get(admin.createTopics(List.of(topic(LEDGER.topic()), topic(JOBS)))
                    .all());
            Waits.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, JOBS), List.of(earliest)))
                    .all());
        }
        run(TRANSACTIONS, this::transact);
        PROTOCOLS.forEach(protocol -> run(protocol, count -> consume(protocol, count)));
        run(JOBS, this::writeJobs);
        run("share", this::takeJobs);
        run("admin", this::createTopics);
        awaitProgress();
    }

    private void run(String name, Consumer<AtomicInteger> work) {
        AtomicInteger count = new AtomicInteger();
        clients.put(name, new Client(count, Background.run(() -> work.accept(count))));
    }

    /** Waits until each client has completed a step that began after this call. Throws the error of one that has ended. */
    public void awaitProgress() {
        Map<String, Integer> before = new HashMap<>();
        clients.forEach((name, client) -> before.put(name, client.count().get()));
        clients.forEach((name, client) -> Waits.soon().alias(name).until(() -> {
            clients.values().forEach(any -> any.end().getNow(null));
            return client.count().get() >= before.get(name) + 2;
        }));
    }

    /** Stops the clients, and throws the error of any. */
    public void finish() {
        awaitProgress();
        pace.stop();
        clients.values().forEach(client -> Waits.get(client.end()));
    }

    /** After {@link #finish}: the node has all committed numbers, and each group continues after its last one. */
    public void assertStored() {
        List<ConsumerRecord<Integer, Integer>> records = new ArrayList<>();
        int committed = clients.get(TRANSACTIONS).count().get();
        try (KafkaConsumer<Integer, Integer> reader = consumer(Map.of());
                Admin admin = Admin.create(settings(Map.of()))) {
            reader.assign(List.of(LEDGER));
            Waits.soon().until(() -> {
                reader.poll(POLL).forEach(records::add);
                return records.size() >= committed;
            });
            assertThat(records).hasSize(committed).allMatch(record -> records.get(record.value()) == record);
            for (String group : PROTOCOLS) {
                long offset = Waits.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                        .get(LEDGER)
                        .offset();
                assertThat(records)
                        .as("the records below the offset of group=%s", group)
                        .filteredOn(record -> record.offset() < offset)
                        .hasSize(clients.get(group).count().get());
            }
        }
    }

    /** Pauses within the transaction, so that one is nearly always open. */
    private void transact(AtomicInteger count) {
        try (KafkaProducer<Integer, Integer> producer = producer(Map.of("transactional.id", TRANSACTIONS))) {
            producer.initTransactions();
            boolean goesOn = true;
            for (int turn = 1; goesOn; turn++) {
                boolean isAborted = turn % 4 == 0;
                producer.beginTransaction();
                Waits.get(producer.send(new ProducerRecord<>(LEDGER.topic(), isAborted ? ABORTED : count.get())));
                goesOn = pace.awaitTurn(PAUSE_MS);
                if (isAborted) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    count.incrementAndGet();
                }
            }
        }
    }

    /** A rebalance would change the member's id, or its generation or epoch. */
    private void consume(String protocol, AtomicInteger count) {
        Map<String, Object> own = new HashMap<>(Map.of("group.id", protocol, "group.protocol", protocol));
        if (protocol.equals("classic")) {
            own.put("heartbeat.interval.ms", 500);
        }
        try (KafkaConsumer<Integer, Integer> consumer = consumer(own)) {
            consumer.subscribe(List.of(LEDGER.topic()));
            ConsumerGroupMetadata first = null;
            while (pace.awaitTurn(PAUSE_MS)) {
                ConsumerRecords<Integer, Integer> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    assertConsecutive(protocol, records, count.get());
                    consumer.commitSync();
                    first = first == null ? consumer.groupMetadata() : first;
                    assertThat(consumer.groupMetadata()).isEqualTo(first);
                    count.addAndGet(records.count());
                }
            }
        }
    }

    private void writeJobs(AtomicInteger count) {
        try (KafkaProducer<Integer, Integer> producer = producer(Map.of())) {
            while (pace.awaitTurn(PAUSE_MS)) {
                Waits.get(producer.send(new ProducerRecord<>(JOBS, count.get())));
                count.incrementAndGet();
            }
        }
    }

    /** Pauses before it acknowledges, so that it mostly holds records. */
    private void takeJobs(AtomicInteger count) {
        try (var consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", JOBS)), new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of(JOBS));
            boolean goesOn = true;
            while (goesOn) {
                ConsumerRecords<Integer, Integer> records = consumer.poll(POLL);
                assertConsecutive("share", records, count.get());
                records.forEach(record -> assertThat(record.deliveryCount())
                        .as("deliveries of job %s", record.value())
                        .contains((short) 1));
                goesOn = pace.awaitTurn(PAUSE_MS);
                assertThat(consumer.commitSync().values())
                        .as("errors of acknowledgements")
                        .allMatch(Optional::isEmpty);
                count.addAndGet(records.count());
            }
        }
    }

    /** Deletes each topic after it has created the next, so that the node does not grow. */
    private void createTopics(AtomicInteger count) {
        try (Admin admin = Admin.create(settings(Map.of()))) {
            while (pace.awaitTurn(3 * PAUSE_MS)) {
                int number = count.get();
                Waits.get(
                        admin.createTopics(List.of(topic("passing-" + number))).all());
                if (number > 0) {
                    Waits.get(admin.deleteTopics(List.of("passing-" + (number - 1)))
                            .all());
                }
                count.incrementAndGet();
            }
        }
    }

    private static void assertConsecutive(String client, ConsumerRecords<Integer, Integer> records, int first) {
        int expected = first;
        for (ConsumerRecord<Integer, Integer> record : records) {
            assertThat(record.value())
                    .as("the next number of client=%s", client)
                    .isEqualTo(expected++);
        }
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, Optional.of(1), Optional.empty());
    }

    private KafkaProducer<Integer, Integer> producer(Map<String, Object> own) {
        return new KafkaProducer<>(settings(own), new IntegerSerializer(), new IntegerSerializer());
    }

    private KafkaConsumer<Integer, Integer> consumer(Map<String, Object> own) {
        Map<String, Object> settings = settings(own);
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        settings.put("isolation.level", "read_committed");
        return new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer());
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(connection);
        return settings;
    }

    @Override
    public void close() {
        pace.stop();
    }
}
