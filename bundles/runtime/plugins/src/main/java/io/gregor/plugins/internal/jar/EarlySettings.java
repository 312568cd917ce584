package io.gregor.plugins.internal.jar;

import io.gregor.internal.node.Assignment;
import io.gregor.internal.node.EngineThread;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.properties.PropertiesFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings needed to check jars. Jars are installed before the node parses its configuration, because that
 * may name their classes. This class uses the same file and overrides, and leaves all other keys for the node to
 * validate. Immutable.
 */
final class EarlySettings {
    /**
     * A config provider may be in a jar that is not installed yet. Providers are used only if one of Gregor's keys
     * needs one.
     */
    private static final Map<String, String> NO_PROVIDERS = Map.of(AbstractConfig.CONFIG_PROVIDERS_CONFIG, "");

    private EarlySettings() {}

    /**
     * Reads the keys {@code gregor.plugin.*}.
     *
     * @param framework the launcher's properties
     * @throws ConfigException if the file is malformed or a value is invalid
     */
    static AbstractConfig read(UnaryOperator<@Nullable String> framework) {
        Map<String, Object> values = new HashMap<>();
        fromFile(framework).forEach(line -> values.put(line.key(), line.value()));
        for (int i = 0; framework.apply("gregor.override." + i) != null; i++) {
            String override = String.valueOf(framework.apply("gregor.override." + i));
            int equals = override.indexOf('=');
            if (equals > 0) {
                values.put(
                        override.substring(0, equals).strip(),
                        override.substring(equals + 1).strip());
            }
        }
        values.keySet().removeIf(key -> key.startsWith("gregor.") && !key.startsWith("gregor.plugin."));
        ConfigDef own = GregorConfigs.addTo(new ConfigDef());
        boolean isAnyElsewhere = own.names().stream()
                .anyMatch(key -> String.valueOf(values.get(key)).contains("${"));
        return EngineThread.call(() -> isAnyElsewhere
                ? new AbstractConfig(own, values, values, false)
                : new AbstractConfig(own, values, NO_PROVIDERS, false));
    }

    private static List<Assignment> fromFile(UnaryOperator<@Nullable String> framework) {
        String file = framework.apply("gregor.config.file");
        Path path = file == null
                ? Path.of(String.valueOf(framework.apply("gregor.dist")), "config", "server.properties")
                : Path.of(file);
        try {
            return PropertiesFile.read(path);
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
