package io.gregor.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shared.keys.GregorConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** Holds the table of Gregor's own keys in {@code docs/reference/configuration.md} to their definition. */
class GregorConfigsTest {
    private static final Pattern KEY_AND_DEFAULT = Pattern.compile("(?m)^\\| `(gregor\\.[^`]+)` \\| ([^|]+) \\|");

    @Test
    void manualNamesEachKeyWithItsDefault() throws IOException {
        Map<String, String> defined = new TreeMap<>();
        GregorConfigs.addTo(new ConfigDef()).configKeys().forEach((name, key) -> {
            String value = ConfigDef.convertToString(key.defaultValue, key.type);
            defined.put(name, value == null || value.isEmpty() ? "none" : value);
        });

        Map<String, String> documented = KEY_AND_DEFAULT
                .matcher(Files.readString(Path.of("../../../docs/reference/configuration.md")))
                .results()
                .collect(Collectors.toMap(entry -> entry.group(1), entry -> entry.group(2)));

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderEntriesOf(defined);
    }
}
