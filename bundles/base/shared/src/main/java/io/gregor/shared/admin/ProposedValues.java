package io.gregor.shared.admin;

import io.gregor.shared.keys.KeyNamespaces;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.jspecify.annotations.Nullable;

/**
 * Computes the broker settings that result from an AlterConfigs or IncrementalAlterConfigs request, as the controller
 * does. APPEND and SUBTRACT start from the stored list, or else from Kafka's default. Immutable.
 */
public final class ProposedValues {
    private static final String SEPARATOR = ",";

    private ProposedValues() {}

    /**
     * Returns the new values for IncrementalAlterConfigs.
     *
     * @param stored what is stored for the resource now
     * @return the value of each key in the request; null deletes the key
     * @throws org.apache.kafka.common.errors.ApiException if an operation is unknown or not allowed for its key
     */
    public static Map<String, @Nullable String> changing(
            Collection<SettingChange> changes, Map<String, String> stored) {
        Map<String, @Nullable String> values = new TreeMap<>();
        for (SettingChange change : changes) {
            values.put(change.key(), value(change, stored, AbstractKafkaConfig.CONFIG_DEF));
        }
        return values;
    }

    /**
     * Returns the new values for AlterConfigs, which replaces all stored values but those of plugins.
     *
     * @param stored what is stored for the resource now
     * @return the value of each requested or deleted key; null deletes the key
     */
    public static Map<String, @Nullable String> replacing(
            Collection<SettingChange> settings, Map<String, String> stored) {
        Map<String, @Nullable String> values = new TreeMap<>();
        stored.keySet().stream()
                .filter(key -> !KeyNamespaces.mayBeOfPlugin(key))
                .forEach(key -> values.put(key, null));
        settings.forEach(setting -> values.put(setting.key(), setting.requiredValue()));
        return values;
    }

    /** Returns the new value of one key of a definition; null deletes the key. */
    public static @Nullable String value(SettingChange change, Map<String, String> stored, ConfigDef definition) {
        return switch (change.checkedType()) {
            case SET -> change.requiredValue();
            case DELETE -> null;
            case APPEND -> appended(list(change, "append", stored, definition), change.requiredValue());
            case SUBTRACT -> subtracted(list(change, "subtract", stored, definition), change.requiredValue());
        };
    }

    private static String appended(List<String> list, String parts) {
        for (String part : parts.split(SEPARATOR, -1)) {
            if (!list.contains(part)) {
                list.add(part);
            }
        }
        return String.join(SEPARATOR, list);
    }

    private static String subtracted(List<String> list, String parts) {
        for (String part : parts.split(SEPARATOR, -1)) {
            list.remove(part);
        }
        return String.join(SEPARATOR, list);
    }

    private static List<String> list(
            SettingChange change, String operation, Map<String, String> stored, ConfigDef definition) {
        ConfigKey key = definition.configKeys().get(change.key());
        if (key == null) {
            throw new InvalidConfigurationException("Unknown config name: " + change.key());
        }
        if (key.type != ConfigDef.Type.LIST) {
            throw new InvalidConfigurationException(
                    "Config value " + operation + " is not allowed for config key: " + change.key());
        }
        String now = stored.get(change.key());
        if (now == null) {
            now = key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null;
        }
        List<String> parts = new ArrayList<>(now == null ? List.of() : List.of(now.split(SEPARATOR, -1)));
        parts.removeIf(String::isEmpty);
        return parts;
    }
}
