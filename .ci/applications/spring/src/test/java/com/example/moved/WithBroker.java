package com.example.moved;

import io.gregor.junit.spring.EmbeddedGregor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Clients.NoBeans.class)
@EmbeddedGregor(topics = {"orders", "refunds"})
abstract class WithBroker {
    @Autowired
    EmbeddedKafkaBroker broker;
}
