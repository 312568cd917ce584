package com.example.moved;

import io.gregor.junit.spring.EmbeddedGregor;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.annotation.AliasFor;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@ComposedTest.WithTopics("refunds")
class ComposedTest {
    @Retention(RetentionPolicy.RUNTIME)
    @SpringJUnitConfig(Clients.NoBeans.class)
    @DirtiesContext
    @EmbeddedGregor
    @interface WithTopics {
        @AliasFor(annotation = EmbeddedGregor.class, attribute = "topics")
        String[] value();
    }

    @Test
    void anAnnotationOfTheTeamNamesTheTopics(@Autowired EmbeddedKafkaBroker broker) throws Exception {
        Clients.assertCarriesARecord(broker, "refunds");
    }
}
