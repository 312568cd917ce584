package com.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.junit.Fault;
import io.gregor.junit.GregorCluster;
import io.gregor.junit.spring.EmbeddedGregor;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SpringBootTest
@EmbeddedGregor(topics = "${billing.topic}")
class BillingTest {
    @Autowired
    GregorCluster kafka;

    @Autowired
    KafkaTemplate<String, String> template;

    @Autowired
    Billing billing;

    private static String firstServers;

    @Test
    @Order(1)
    void aFaultReachesTheApplication() {
        kafka.inject(Fault.error("POLICY_VIOLATION").api("Produce"));

        assertThatThrownBy(() -> template.send("orders", "refused").get()).hasStackTraceContaining("injected by fault=");
    }

    @Test
    @Order(2)
    @DirtiesContext
    void theFaultHasEndedAndTheListenerGetsAnOrder() throws Exception {
        firstServers = kafka.bootstrapServers();

        assertBills("first");
    }

    @Test
    @Order(3)
    void theNextContextGetsTheSameBrokerWiped() throws Exception {
        assertBills("second");

        assertThat(kafka.bootstrapServers()).isEqualTo(firstServers);
        assertThat(kafka.values("orders")).containsExactly("second");
    }

    private void assertBills(String order) throws Exception {
        template.send("orders", order).get();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> kafka.group("billing").assertCaughtUp("orders"));
        assertThat(billing.invoices).containsExactly(order);
    }
}
