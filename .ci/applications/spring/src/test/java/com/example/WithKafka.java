package com.example;

import io.gregor.junit.GregorCluster;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
abstract class WithKafka {
    @RegisterExtension
    static final GregorCluster KAFKA = GregorCluster.builder().topic("orders", 1).users("billing").build();

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry registry) {
        registry.add("spring.kafka.bootstrap-servers", KAFKA::bootstrapServers);
        KAFKA.clientConfig().forEach((key, value) -> {
            if (key.matches("(security|sasl|ssl)\\..*")) {
                registry.add("spring.kafka.properties." + key, () -> value);
            }
        });
    }
}
