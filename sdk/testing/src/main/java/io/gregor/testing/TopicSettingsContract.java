package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.api.TopicSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

/**
 * JUnit tests that all {@link TopicSettings} must pass. Extend this class, and supply the service and samples. Owned by
 * the test's thread.
 */
public abstract class TopicSettingsContract {
    private static final String KEY = "(filter|plugin)\\.[a-z0-9-]{1,100}\\.[\\w.-]{1,100}";
    private static final int PARALLEL_CHECKS = 64;
    private static final List<String> ODD_VALUES =
            List.of("", "0", "-1", "2147483647", ",", "(", "{", "\"", "a\nb", "x".repeat(Short.MAX_VALUE));

    /** Constructor for subclasses. */
    protected TopicSettingsContract() {}

    /** Returns the service, set up as Declarative Services would. */
    protected abstract TopicSettings settings();

    /** Returns at least one set of a topic's values that must be accepted, by full key. */
    protected abstract List<Map<String, String>> accepted();

    /** Returns sets of values that must be refused; none by default. */
    protected List<Map<String, String>> refused() {
        return List.of();
    }

    @Test
    void definesKeysThatABrokerTakes() {
        TopicSettings settings = settings();
        assertFalse(settings.topicSettings().names().isEmpty(), "topicSettings() must define a key");
        assertEquals(
                settings.topicSettings().toRst(), settings.topicSettings().toRst(), "the definition must not change");
        for (ConfigDef.ConfigKey key : settings.topicSettings().configKeys().values()) {
            assertTrue(key.name.matches(KEY), "key=" + key.name + " must match " + KEY);
            assertNotEquals(ConfigDef.Type.CLASS, key.type, "the type of key=" + key.name);
            assertFalse(key.documentation == null || key.documentation.isBlank(), "key=" + key.name + " needs help");
        }
    }

    @Test
    void acceptsItsSamplesOnManyThreads() {
        TopicSettings settings = settings();
        List<Map<String, String>> samples = accepted();
        assertFalse(samples.isEmpty(), "accepted() must name at least one");
        IntStream.range(0, PARALLEL_CHECKS)
                .parallel()
                .forEach(round -> samples.forEach(values -> check(settings, values)));
    }

    @Test
    void refusesWithTheNameOfAKey() {
        TopicSettings settings = settings();
        for (Map<String, String> values : refused()) {
            String reason =
                    String.valueOf(assertThrows(ConfigException.class, () -> check(settings, values), values.toString())
                            .getMessage());
            assertTrue(settings.topicSettings().names().stream().anyMatch(reason::contains), "no key in: " + reason);
        }
    }

    @Test
    void throwsOnlyConfigExceptionForOddOrMissingValues() {
        TopicSettings settings = settings();
        for (Map<String, String> sample : accepted()) {
            for (String key : settings.topicSettings().names()) {
                Map<String, String> values = new HashMap<>(sample);
                values.remove(key);
                if (!values.isEmpty()) {
                    checkOrRefuse(settings, values, key);
                }
                for (String odd : ODD_VALUES) {
                    values.put(key, odd);
                    checkOrRefuse(settings, values, key);
                }
            }
        }
    }

    private static void checkOrRefuse(TopicSettings settings, Map<String, String> values, String key) {
        try {
            check(settings, values);
        } catch (RuntimeException fault) {
            if (!(fault instanceof ConfigException)) {
                throw new AssertionError(
                        "refuse an odd or missing value of key=" + key + " with ConfigException", fault);
            }
        }
    }

    private static void check(TopicSettings settings, Map<String, String> values) {
        ConfigDef definition = settings.topicSettings();
        values.keySet().forEach(key -> assertTrue(definition.names().contains(key), "key=" + key + " is not defined"));
        settings.checkTopic("orders", new AbstractConfig(definition, values, false));
    }
}
