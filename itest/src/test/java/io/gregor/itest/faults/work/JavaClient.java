package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Sighting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Owned by a worker's thread. Kafka's Java producer and consumer. */
final class JavaClient implements Client {
    static final int REQUEST_TIMEOUT_MS = 5_000;
    static final int MAX_POLL_RECORDS = 20_000;

    private final String name;
    private final Work work;
    private KafkaProducer<String, String> producer;
    private KafkaConsumer<String, String> consumer;
    private ConsumerGroupMetadata member;
    private boolean isReassigned;

    JavaClient(String name, Work work) {
        this.name = name;
        this.work = work;
    }

    /** With these timeouts a client finds a new leader while the fault still lasts. */
    static Map<String, Object> settings(String name, Work work) {
        Map<String, Object> settings = new HashMap<>(work.testbed().clientSettings(false));
        settings.put("client.id", name);
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("metadata.max.age.ms", 5_000);
        settings.put("socket.connection.setup.timeout.ms", 3_000);
        settings.put("socket.connection.setup.timeout.max.ms", 10_000);
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", false);
        return settings;
    }

    @Override
    public void startProducer(boolean isTransactional) {
        Map<String, Object> settings = settings(name, work);
        settings.put("enable.idempotence", true);
        settings.put("max.block.ms", 10_000);
        settings.put("delivery.timeout.ms", isTransactional ? 20_000 : Integer.MAX_VALUE);
        if (isTransactional) {
            settings.put("transactional.id", name);
            settings.put("transaction.timeout.ms", 20_000);
        }
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        if (isTransactional) {
            producer.initTransactions();
        }
    }

    @Override
    public CompletableFuture<Long> send(TopicPartition partition, int record) {
        CompletableFuture<Long> offset = new CompletableFuture<>();
        producer.send(
                new ProducerRecord<>(partition.topic(), partition.partition(), null, Topics.value(record)),
                (stored, error) -> {
                    if (error == null) {
                        offset.complete(stored.offset());
                    } else {
                        offset.completeExceptionally(error);
                    }
                });
        return offset;
    }

    @Override
    public void beginTransaction() {
        producer.beginTransaction();
    }

    @Override
    public void sendOffsets(Map<TopicPartition, Long> offsets) {
        producer.sendOffsetsToTransaction(withMetadata(offsets), member);
    }

    @Override
    public void commitTransaction() {
        producer.commitTransaction();
    }

    @Override
    public void abortTransaction() {
        producer.abortTransaction();
    }

    @Override
    public boolean keepsEpoch() {
        return false;
    }

    @Override
    public void join(String group, IsolationLevel isolation) {
        Map<String, Object> settings = settings(name, work);
        settings.put("group.id", group);
        settings.put("isolation.level", isolation.toString());
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "none");
        settings.put("default.api.timeout.ms", 10_000);
        settings.put("max.poll.interval.ms", 20_000);
        settings.put("max.poll.records", MAX_POLL_RECORDS);
        if (group.equals(Topics.CONSUMER_GROUP)) {
            settings.put("group.protocol", "consumer");
        } else {
            settings.put("group.protocol", "classic");
            settings.put("partition.assignment.strategy", RangeAssignor.class.getName());
            settings.put("session.timeout.ms", 10_000);
            settings.put("heartbeat.interval.ms", 2_000);
        }
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(Topics.SUBSCRIPTION), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                isReassigned = true;
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                isReassigned = true;
            }
        });
    }

    @Override
    public Polled poll() {
        List<Sighting> records = new ArrayList<>();
        consumer.poll(Duration.ofMillis(500)).forEach(record -> records.add(Topics.sighting(record)));
        member = consumer.groupMetadata();
        Polled polled = new Polled(isReassigned, records);
        isReassigned = false;
        return polled;
    }

    @Override
    public void commit(Map<TopicPartition, Long> offsets) {
        consumer.commitSync(withMetadata(offsets));
    }

    @Override
    public long committed(TopicPartition partition) {
        OffsetAndMetadata committed = consumer.committed(Set.of(partition)).get(partition);
        return committed == null ? -1 : committed.offset();
    }

    private static Map<TopicPartition, OffsetAndMetadata> withMetadata(Map<TopicPartition, Long> offsets) {
        return offsets.keySet().stream()
                .collect(Collectors.toMap(one -> one, one -> new OffsetAndMetadata(offsets.get(one))));
    }

    @Override
    public void close() {
        try {
            if (producer != null) {
                producer.close(Duration.ZERO);
            }
        } finally {
            if (consumer != null) {
                consumer.close(CloseOptions.timeout(Duration.ofSeconds(2)));
            }
        }
    }
}
