package io.gregor.junit;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.core.ConditionFactory;

/** Small applications on Kafka's Java client. Immutable. */
record Applications(GregorCluster kafka) {
    private Map<String, Object> config(String... settings) {
        Map<String, Object> config = kafka.clientConfig();
        Stream.of(settings).map(setting -> setting.split("=", 2)).forEach(parts -> config.put(parts[0], parts[1]));
        return config;
    }

    KafkaProducer<String, String> producer(String... settings) {
        return new KafkaProducer<>(config(settings));
    }

    /** Its group has the name of the topic. */
    KafkaConsumer<String, String> consumer(String topic, String... settings) {
        Map<String, Object> config = config(settings);
        config.putAll(Map.of("group.id", topic, "enable.auto.commit", false, "fetch.max.wait.ms", 20));
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config);
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Sends an order, and does not look at the result. */
    void order(String topic, String... settings) {
        try (var producer = producer(settings)) {
            producer.send(new ProducerRecord<>(topic, "order"));
        }
    }

    static ConsumerRecords<String, String> next(KafkaConsumer<String, String> consumer) {
        return soon().until(() -> consumer.poll(Duration.ofMillis(20)), records -> !records.isEmpty());
    }

    static ConditionFactory soon() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1));
    }
}
