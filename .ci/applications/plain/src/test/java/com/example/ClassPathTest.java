package com.example;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassPathTest {
    @Test
    void hasNeitherKafkaNorLogging() {
        for (String folder : List.of("org/apache/kafka", "org/slf4j", "ch/qos", "org/apache/logging", "org/osgi")) {
            assertNull(getClass().getClassLoader().getResource(folder), folder);
        }
    }
}
