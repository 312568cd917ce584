package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.junit.spring.EmbeddedGregor;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(Clients.NoBeans.class)
@DirtiesContext
@TestPropertySource(properties = {"limit.bytes=5000", "limit.file=broker"})
@EmbeddedGregor(
        value = 2,
        ports = {0, 0},
        topics = "${shop.topic:orders}",
        brokerPropertiesLocation = "classpath:${limit.file}.properties",
        brokerProperties = {"auto.create.topics.enable=${shop.creates:false}", ""})
class SettingsTest {
    @Autowired
    EmbeddedKafkaBroker broker;

    @Test
    void theAnnotationOverridesTheFile() throws Exception {
        ConfigResource one = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Clients.admin(broker)) {
            var settings = admin.describeConfigs(List.of(one)).all().get().get(one);

            assertThat(settings.get("message.max.bytes").value()).isEqualTo("5000");
            assertThat(settings.get("auto.create.topics.enable").value()).isEqualTo("false");
        }
    }

    @Test
    void bothBrokersHaveTheTopic() throws Exception {
        Clients.assertCarriesARecord(broker, "orders");
        try (var consumer = Clients.consumer(broker)) {
            assertThat(consumer.partitionsFor("orders")).hasSize(2).allMatch(partition -> partition.replicas().length == 2);
        }
    }
}
