package io.gregor.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SystemPropertiesTest {
    private static final String KEY = SystemPropertiesTest.class.getName();

    @Test
    void theOldValueReturnsAfterTheLastOfOverlappingClasses() {
        SystemProperties properties = new SystemProperties();
        System.setProperty(KEY, "old");
        properties.publish(String.class, Map.of(KEY, "first"));
        properties.publish(Integer.class, Map.of(KEY, "second"));

        properties.withdraw(String.class);
        assertThat(System.getProperty(KEY)).isEqualTo("second");

        properties.withdraw(Map.of(KEY, "second"));
        assertThat(System.clearProperty(KEY)).isEqualTo("old");
    }
}
