package io.gregor.itest.soak;

import io.gregor.itest.GregorProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Tasks that produce and consume records in each of Kafka's ways. Stateless. */
final class RecordTasks {
    static final String PLAIN = "soak-plain";
    static final String COMPACTED = "soak-compacted";
    static final String TRANSACTIONAL = "soak-transactional";
    static final String SHARED = "soak-shared";

    private static final int BATCH = 50;
    private static final int KEYS = 500;
    private static final int TRANSACTIONS_OF_A_PRODUCER = 40;
    private static final int POLLS_OF_A_MEMBER = 60;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long PAUSE_MS = 20;
    private static final String ABORTED = "aborted";

    private RecordTasks() {}

    /** Produces batches with acks=all to a topic with retention. */
    static void produce(GregorProcess node, StopSignal stop, Runnable done) throws Exception {
        writeTo(PLAIN, "soak-producer", Integer.MAX_VALUE, node, stop, done);
    }

    /** Overwrites a few keys of a compacted topic. */
    static void overwrite(GregorProcess node, StopSignal stop, Runnable done) throws Exception {
        writeTo(COMPACTED, "soak-overwriter", KEYS, node, stop, done);
    }

    /** Produces the records for the share group. */
    static void produceToShare(GregorProcess node, StopSignal stop, Runnable done) throws Exception {
        writeTo(SHARED, "soak-sharer", Integer.MAX_VALUE, node, stop, done);
    }

    private static void writeTo(
            String topic, String client, int keys, GregorProcess node, StopSignal stop, Runnable done)
            throws Exception {
        String value = "v".repeat(200);
        while (!stop.isOver()) {
            // Replaces the producer regularly, so that producer ids must expire.
            try (KafkaProducer<String, String> producer = producer(node, Map.of("client.id", client))) {
                for (int batch = 0; batch < BATCH && !stop.isOver(); batch++) {
                    for (int i = 0; i < BATCH; i++) {
                        producer.send(new ProducerRecord<>(topic, "k" + (batch * BATCH + i) % keys, value));
                    }
                    producer.flush();
                    done.run();
                    boolean unused = stop.isOverAfter(PAUSE_MS);
                }
            }
        }
    }

    /**
     * Transactions of two records each, every third one aborted, by producers whose transactional ids are used once.
     */
    static void transact(GregorProcess node, StopSignal stop, Runnable done) throws Exception {
        while (!stop.isOver()) {
            Map<String, Object> settings =
                    Map.of("transactional.id", "soak-" + UUID.randomUUID(), "client.id", "soak-t");
            try (KafkaProducer<String, String> producer = producer(node, settings)) {
                producer.initTransactions();
                for (int i = 0; i < TRANSACTIONS_OF_A_PRODUCER && !stop.isOver(); i++) {
                    boolean isAborted = i % 3 == 2;
                    String id = UUID.randomUUID().toString();
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>(TRANSACTIONAL, 0, id, isAborted ? ABORTED : "one"));
                    producer.send(new ProducerRecord<>(TRANSACTIONAL, 1, id, isAborted ? ABORTED : "two"));
                    producer.flush();
                    if (isAborted) {
                        producer.abortTransaction();
                    } else {
                        producer.commitTransaction();
                    }
                    done.run();
                }
            }
        }
    }

    /** Reads with read_committed, and fails on an aborted record. */
    static void readCommitted(GregorProcess node, StopSignal stop, Runnable done) {
        Map<String, Object> settings = Map.of("isolation.level", "read_committed", "group.protocol", "classic");
        try (KafkaConsumer<String, String> consumer = consumer(node, "soak-committed", settings)) {
            consumer.subscribe(List.of(TRANSACTIONAL));
            while (!stop.isOver()) {
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    if (record.value().equals(ABORTED)) {
                        throw new AssertionError("an aborted record was read: " + record);
                    }
                    done.run();
                }
            }
        }
    }

    /** Members join and leave a group, with the consumer and the classic protocol in turn. */
    static void consume(GregorProcess node, StopSignal stop, Runnable done) {
        boolean isClassic = false;
        while (!stop.isOver()) {
            String protocol = isClassic ? "classic" : "consumer";
            Map<String, Object> settings = Map.of("group.protocol", protocol);
            try (KafkaConsumer<String, String> consumer = consumer(node, "soak-" + protocol, settings)) {
                consumer.subscribe(List.of(PLAIN, COMPACTED));
                for (int poll = 0; poll < POLLS_OF_A_MEMBER && !stop.isOver(); poll++) {
                    if (!consumer.poll(POLL).isEmpty()) {
                        consumer.commitSync();
                        done.run();
                    }
                }
            }
            isClassic = !isClassic;
        }
    }

    /** Members join and leave a share group. Fails if a member receives a record twice. */
    static void share(GregorProcess node, StopSignal stop, Runnable done) {
        while (!stop.isOver()) {
            Map<String, Object> settings = new HashMap<>();
            settings.put("bootstrap.servers", node.bootstrap());
            settings.put("group.id", "soak-share");
            Set<String> seen = new HashSet<>();
            try (KafkaShareConsumer<String, String> consumer =
                    new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(SHARED));
                for (int poll = 0; poll < POLLS_OF_A_MEMBER && !stop.isOver(); poll++) {
                    for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                        if (!seen.add(record.partition() + "@" + record.offset())) {
                            throw new AssertionError("a record came twice: " + record);
                        }
                        done.run();
                    }
                }
            }
        }
    }

    static KafkaProducer<String, String> producer(GregorProcess node, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", node.bootstrap());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(
            GregorProcess node, String group, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", node.bootstrap());
        all.put("group.id", group);
        all.put("auto.offset.reset", "earliest");
        all.put("enable.auto.commit", false);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }
}
