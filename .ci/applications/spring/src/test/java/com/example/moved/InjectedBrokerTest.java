package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.junit.spring.EmbeddedGregor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@DirtiesContext
@EmbeddedGregor(topics = {"${billing.topic}", "receipts"})
class InjectedBrokerTest {
    @Autowired
    EmbeddedKafkaBroker broker;

    @Autowired
    KafkaTemplate<String, String> template;

    @Test
    void aReceiptIsSent() {
        try (var consumer = new KafkaConsumer<Integer, String>(KafkaTestUtils.consumerProps("test", "false", broker))) {
            broker.consumeFromAnEmbeddedTopic(consumer, "receipts");
            template.send("receipts", "paid");

            assertThat(KafkaTestUtils.getSingleRecord(consumer, "receipts").value()).isEqualTo("paid");
        }
    }
}
