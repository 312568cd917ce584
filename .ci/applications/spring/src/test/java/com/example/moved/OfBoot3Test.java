package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.junit.spring.EmbeddedGregor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** In Spring Boot 4, Spring's own broker has neither fixed ports nor these attributes. */
@SpringJUnitConfig(Clients.NoBeans.class)
@DirtiesContext
@EmbeddedGregor(
        topics = "orders",
        kraft = false,
        zookeeperPort = 0,
        zkConnectionTimeout = 30_000,
        zkSessionTimeout = 30_000,
        ports = 23092,
        brokerProperties = {
            "listeners=PLAINTEXT://localhost:23092,TOOLS://localhost:23093",
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,TOOLS:PLAINTEXT",
            "port=23092",
            "log.dir=target/records"
        })
class OfBoot3Test {
    @Test
    void clientsKnowThePortsBeforehand(@Autowired EmbeddedKafkaBroker broker) throws Exception {
        assertThat(broker.getBrokersAsString()).endsWith(":23092");
        Clients.assertCarriesARecord(broker, "orders");
        Clients.send("localhost:23093", "orders", "by the other listener");
    }
}
