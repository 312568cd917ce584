package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.RepeatedTest;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.annotation.DirtiesContext;

@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class DirtiedTest extends WithBroker {
    @RepeatedTest(2)
    void eachTestHasEmptyTopics() throws Exception {
        try (var consumer = Clients.consumer(broker)) {
            assertThat(KafkaTestUtils.getEndOffsets(consumer, "orders").values()).containsOnly(0L);
        }
        Clients.send(broker.getBrokersAsString(), "orders", "left behind");
    }
}
