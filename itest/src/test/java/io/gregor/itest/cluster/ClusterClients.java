package io.gregor.itest.cluster;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Producers and consumers of text for a {@link Cluster}. Settings are {@code key=value}. Owned by the test thread. */
public final class ClusterClients {
    private final Cluster cluster;

    ClusterClients(Cluster cluster) {
        this.cluster = cluster;
    }

    static Map<String, String> parse(String... settings) {
        return Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    /** These settings and the addresses of the running brokers, in a map that the caller may change. */
    public Map<String, Object> settings(String... settings) {
        Map<String, Object> all = new HashMap<>(parse(settings));
        all.putIfAbsent("bootstrap.servers", cluster.bootstrap());
        return all;
    }

    public KafkaProducer<String, String> producer(String... settings) {
        return new KafkaProducer<>(settings(settings), new StringSerializer(), new StringSerializer());
    }

    /** A consumer that starts at the earliest offset. */
    public KafkaConsumer<String, String> consumer(String... settings) {
        Map<String, Object> all = settings(settings);
        all.putIfAbsent("auto.offset.reset", "earliest");
        // Closing the consumer waits for its last Fetch.
        all.putIfAbsent("fetch.max.wait.ms", 100);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /** Writes the values and waits until each is acknowledged. */
    public void write(TopicPartition partition, List<String> values, String... settings) {
        try (KafkaProducer<String, String> producer = producer(settings)) {
            values.stream()
                    .map(value ->
                            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value)))
                    .toList()
                    .forEach(Waits::get);
        }
    }

    /** Reads the values from the beginning to the current end. */
    public List<String> read(TopicPartition partition, String... settings) {
        try (KafkaConsumer<String, String> consumer = consumer(settings)) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            List<String> values = new ArrayList<>();
            soon().pollInterval(Duration.ofMillis(1)).untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                assertThat(consumer.position(partition)).isGreaterThanOrEqualTo(end);
            });
            return values;
        }
    }
}
