package com.example.moved;

import static org.awaitility.Awaitility.await;

import com.example.Billing;
import io.gregor.junit.spring.EmbeddedGregor;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.ContainerTestUtils;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest(properties = {
    "spring.kafka.consumer.bootstrap-servers=${spring.embedded.kafka.brokers}",
    "spring.kafka.producer.transaction-id-prefix=shop-"
})
@DirtiesContext
@EmbeddedGregor(topics = "orders", partitions = 3, controlledShutdown = true, brokerProperties = "transaction.state.log.min.isr=1")
class ListenerTest {
    @Autowired
    EmbeddedKafkaBroker broker;

    @Autowired
    KafkaListenerEndpointRegistry listeners;

    @Test
    void theListenerGetsATransaction(@Autowired KafkaTemplate<String, String> template, @Autowired Billing billing) {
        listeners.getListenerContainers().forEach(one -> ContainerTestUtils.waitForAssignment(one, broker.getPartitionsPerTopic()));

        template.executeInTransaction(within -> within.send("orders", "order-1"));

        await().atMost(Duration.ofMinutes(1)).until(() -> billing.invoices.contains("order-1"));
    }
}
