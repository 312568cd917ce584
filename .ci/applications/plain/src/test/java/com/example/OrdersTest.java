package com.example;

import static org.awaitility.Awaitility.await;

import io.gregor.junit.GregorCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersTest {
    @RegisterExtension
    static final GregorCluster KAFKA = GregorCluster.builder().brokers(3).topic("orders", 1).build();

    @Test
    void survivesTheLossOfItsLeader() {
        KAFKA.write("orders", "first");
        KAFKA.leaderOf("orders", 0).kill();
        KAFKA.write("orders", "second");
        await().until(() -> KAFKA.values("orders").equals(List.of("first", "second")));
    }
}
