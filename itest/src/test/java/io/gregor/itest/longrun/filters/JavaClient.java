package io.gregor.itest.longrun.filters;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients. Shared: see {@link Client}. */
final class JavaClient implements Client {
    private final String bootstrap;
    private final Map<String, KafkaProducer<String, String>> producers = new ConcurrentHashMap<>();
    private final Queue<Read> read = new ConcurrentLinkedQueue<>();
    private volatile CompletableFuture<Void> consuming = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;

    JavaClient(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    @Override
    public Map<String, String> write(Write write) {
        var producer = producer(write.mode(), write.codec());
        boolean isTransactional = write.mode().equals(Library.TRANSACTIONAL);
        if (isTransactional) {
            producer.beginTransaction();
        }
        Map<String, String> errors = send(producer, write.topic(), write.partition(), write.keys());
        if (isTransactional && (write.aborts() || !errors.isEmpty())) {
            producer.abortTransaction();
        } else if (isTransactional) {
            producer.commitTransaction();
        }
        return errors;
    }

    /** Waits for all results, and returns the error of each key that failed. */
    static Map<String, String> send(
            KafkaProducer<String, String> producer, String topic, int partition, List<String> keys) {
        Map<String, String> errors = new ConcurrentHashMap<>();
        for (String key : keys) {
            try {
                producer.send(new ProducerRecord<>(topic, partition, key, key + PADDING), (metadata, error) -> {
                    if (error != null) {
                        errors.put(key, error.toString());
                    }
                });
            } catch (KafkaException transactionHasFailed) {
                errors.put(key, transactionHasFailed.toString());
            }
        }
        producer.flush();
        return errors;
    }

    KafkaProducer<String, String> producer(String mode, String codec) {
        return producers.computeIfAbsent(mode + codec, name -> {
            Map<String, Object> settings = new HashMap<>();
            settings.put("bootstrap.servers", bootstrap);
            settings.put("compression.type", codec);
            settings.put("batch.size", 600);
            settings.put("enable.idempotence", !mode.equals(Library.PLAIN));
            if (mode.equals(Library.TRANSACTIONAL)) {
                settings.put("transactional.id", UUID.randomUUID().toString());
            }
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            if (mode.equals(Library.TRANSACTIONAL)) {
                producer.initTransactions();
            }
            return producer;
        });
    }

    @Override
    public void subscribe(String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", topic,
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "max.partition.fetch.bytes", "4096");
        consuming = Background.run(() -> {
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(topic));
                while (!isClosed) {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(record -> read.add(new Read(record.key(), record.value())));
                }
            }
        });
    }

    @Override
    public List<Read> read() {
        consuming.getNow(null);
        return List.copyOf(read);
    }

    @Override
    public void close() {
        isClosed = true;
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
        Waits.get(consuming);
    }
}
