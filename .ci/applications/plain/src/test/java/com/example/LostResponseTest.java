package com.example;

import io.gregor.junit.Fault;
import io.gregor.junit.GregorCluster;
import io.gregor.junit.InjectedFault;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LostResponseTest {
    @RegisterExtension
    final GregorCluster kafka = GregorCluster.builder().topic("orders", 1).build();

    @Test
    void aRetryWithoutIdempotenceStoresTheOrderTwice() throws Exception {
        InjectedFault lost = kafka.inject(Fault.lostResponse().topic("orders").once());
        Map<String, Object> config = kafka.clientConfig();
        config.put("enable.idempotence", false);

        try (var producer = new KafkaProducer<String, String>(config)) {
            producer.send(new ProducerRecord<>("orders", "order-1")).get();
        }

        lost.assertHit();
        kafka.topic("orders").assertValues("order-1", "order-1");
    }
}
