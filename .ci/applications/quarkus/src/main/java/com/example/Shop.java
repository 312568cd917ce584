package com.example;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;

@ApplicationScoped
public class Shop {
    @Channel("orders")
    Emitter<String> orders;

    public void order(String id) {
        orders.send(id).toCompletableFuture().join();
    }
}
