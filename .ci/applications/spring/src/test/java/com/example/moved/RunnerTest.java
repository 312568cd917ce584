package com.example.moved;

import io.gregor.junit.spring.EmbeddedGregor;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.junit4.SpringRunner;

@RunWith(SpringRunner.class)
@ContextConfiguration(classes = Clients.NoBeans.class)
@DirtiesContext
@EmbeddedGregor(topics = "orders")
public class RunnerTest {
    @Autowired
    EmbeddedKafkaBroker broker;

    @Test
    public void junit4GetsTheBroker() throws Exception {
        Clients.assertCarriesARecord(broker, "orders");
    }
}
