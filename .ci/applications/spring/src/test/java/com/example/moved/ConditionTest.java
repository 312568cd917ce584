package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.junit.spring.EmbeddedGregor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;

@EmbeddedGregor(topics = "orders")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConditionTest {
    private final EmbeddedKafkaBroker broker = EmbeddedKafkaCondition.getBroker();

    @Test
    void theBrokerIsThereBeforeTheInstance() throws Exception {
        assertThat(System.getProperty("spring.kafka.bootstrap-servers")).isEqualTo(broker.getBrokersAsString());
        Clients.assertCarriesARecord(broker, "orders");
    }
}
