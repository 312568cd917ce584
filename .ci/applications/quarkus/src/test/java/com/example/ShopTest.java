package com.example;

import io.gregor.junit.GregorCluster;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(GregorResource.class)
class ShopTest {
    GregorCluster kafka;

    @Inject
    Shop shop;

    @Test
    void anOrderIsStored() {
        shop.order("order-1");

        kafka.topic("orders").assertValues("order-1");
    }
}
