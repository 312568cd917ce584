package com.example;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;

@SpringBootApplication
public class Billing {
    public final List<String> invoices = new CopyOnWriteArrayList<>();

    @KafkaListener(topics = "${billing.topic}", groupId = "billing")
    void bill(String order) {
        invoices.add(order);
    }
}
