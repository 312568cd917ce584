package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;

@DirtiesContext
class NestedTest extends WithBroker {
    @Nested
    class Refunds {
        @Test
        void useTheBrokerOfTheEnclosingClass(@Autowired EmbeddedKafkaBroker own) throws Exception {
            assertThat(own).isSameAs(broker);
            Clients.assertCarriesARecord(own, "refunds");
        }
    }
}
