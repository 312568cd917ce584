package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.junit.spring.EmbeddedGregor;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

@EmbeddedGregor(topics = "orders", adminTimeout = 60)
class ParameterTest {
    @Test
    void topicsCanBeAdded(EmbeddedKafkaBroker broker) throws Exception {
        broker.addTopics(new NewTopic("refunds", 1, (short) 1));
        Map<String, Exception> results = broker.addTopicsWithResults("orders", "receipts");

        assertThat(results).containsEntry("receipts", null);
        assertThat(results.get("orders")).hasCauseInstanceOf(TopicExistsException.class);
        assertThat(broker.getTopics()).containsOnly("orders", "refunds", "receipts");
        Clients.assertCarriesARecord(broker, "refunds");
    }

    @Test
    void mistakesAreRefused(EmbeddedKafkaBroker broker) {
        assertThatThrownBy(() -> broker.addTopics("orders")).isInstanceOf(KafkaException.class);
        assertThatThrownBy(() -> broker.addTopics(new NewTopic("orders", 1, (short) 1))).isInstanceOf(IllegalArgumentException.class);
        try (var consumer = Clients.consumer(broker)) {
            assertThatThrownBy(() -> broker.consumeFromAnEmbeddedTopic(consumer, "absent")).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aConsumerCanSkipOldRecords(EmbeddedKafkaBroker broker) throws Exception {
        Clients.send(broker.getBrokersAsString(), "orders", "old");
        try (var consumer = Clients.consumer(broker)) {
            broker.consumeFromAllEmbeddedTopics(consumer, true);
            Clients.send(broker.getBrokersAsString(), "orders", "new");

            assertThat(KafkaTestUtils.getSingleRecord(consumer, "orders").value()).isEqualTo("new");
        }
    }
}
