package com.example;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class LoginTest extends WithKafka {
    @Test
    void theListenerLogsIn(@Autowired Billing billing) {
        KAFKA.write("orders", "order-1");

        await().atMost(Duration.ofMinutes(1)).until(() -> billing.invoices.contains("order-1"));
    }
}
