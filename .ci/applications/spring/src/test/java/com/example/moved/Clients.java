package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

final class Clients {
    /** A context without beans. It is no component, or the application would scan it. */
    static class NoBeans {}

    private Clients() {}

    static void send(String servers, String topic, String value) throws Exception {
        try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(servers))) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    static Consumer<Integer, String> consumer(EmbeddedKafkaBroker broker) {
        Map<String, Object> config = KafkaTestUtils.consumerProps("readers", "false", broker);
        config.put("fetch.max.wait.ms", 50); // closing waits for the last fetch
        return new KafkaConsumer<>(config);
    }

    static Admin admin(EmbeddedKafkaBroker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()));
    }

    /** The topic must be empty. */
    static void assertCarriesARecord(EmbeddedKafkaBroker broker, String topic) throws Exception {
        send(broker.getBrokersAsString(), topic, "only");
        try (var consumer = consumer(broker)) {
            broker.consumeFromAnEmbeddedTopic(consumer, topic);
            assertThat(KafkaTestUtils.getSingleRecord(consumer, topic).value()).isEqualTo("only");
        }
    }
}
