package com.example.moved;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.junit.spring.EmbeddedGregor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@SpringJUnitConfig(BeansTest.Beans.class)
@DirtiesContext
@EmbeddedGregor(topics = "orders", bootstrapServersProperty = "shop.servers")
class BeansTest {
    record Addresses(List<String> all) {}

    static class Beans {
        @Bean
        Addresses addresses(@Value("${shop.servers}") String property, @Value("#{embeddedKafka.brokersAsString}") String byName) {
            return new Addresses(
                    List.of(property, byName, System.getProperty("shop.servers"), System.getProperty("spring.embedded.kafka.brokers")));
        }
    }

    private final EmbeddedKafkaBroker broker;

    @Autowired
    BeansTest(EmbeddedKafkaBroker broker) {
        this.broker = broker;
    }

    @Test
    void beansFindTheAddressInEachWay(@Autowired Addresses addresses) {
        assertThat(addresses.all()).containsOnly(broker.getBrokersAsString());
    }
}
