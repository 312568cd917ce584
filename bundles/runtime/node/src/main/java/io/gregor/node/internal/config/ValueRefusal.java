package io.gregor.node.internal.config;

import io.gregor.internal.node.Assignment;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.properties.DeployFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.QuotaConfig;
import org.jspecify.annotations.Nullable;

/** Finds the value that Kafka's {@link ConfigDef} rejected, and describes the valid values. Immutable. */
public final class ValueRefusal {
    private static final String BROKER_ID = "broker.id";
    private static final Pattern CHOICES = Pattern.compile("\\[([^]]+)]");
    private static final List<Map.Entry<String, String>> REQUIRED = List.of(
            Map.entry(KRaftConfigs.PROCESS_ROLES_CONFIG, "set it to broker, controller or broker,controller"),
            Map.entry(KRaftConfigs.NODE_ID_CONFIG, "set it to a number that no other node of the cluster has"),
            Map.entry(
                    KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG,
                    "set it to the names of the controllers' listeners, for example CONTROLLER"));

    /** The replication throttle rates, which can only be set dynamically. */
    private static final Map<String, ConfigDef.ConfigKey> DYNAMIC_ONLY =
            QuotaConfig.brokerQuotaConfigs().configKeys();

    private ValueRefusal() {}

    /** Blames the first invalid value in the order of typing, and otherwise a missing key. */
    static InvalidSettingsException of(
            Settings settings, Map<String, String> properties, RuntimeException fault, Path home) {
        List<String> names = Stream.concat(settings.typed().stream().map(Assignment::key), properties.keySet().stream())
                .toList();
        for (String name : names) {
            boolean isNodeId = name.equals(BROKER_ID) && !settings.isSet(KRaftConfigs.NODE_ID_CONFIG);
            ConfigDef.ConfigKey key =
                    KnownKeys.DEFINITION.configKeys().get(isNodeId ? KRaftConfigs.NODE_ID_CONFIG : name);
            String value = properties.getOrDefault(name, "");
            if (key != null && !isValid(key, value)) {
                String advice = settings.providedKeys().contains(name) ? "" : advice(key, value.strip());
                return settings.refusal(name, value, "must be " + expected(key, value) + advice + present(key, home));
            }
        }
        Map<?, ?> withSynonyms = AbstractKafkaConfig.populateSynonyms(properties);
        return REQUIRED.stream()
                .filter(required -> !withSynonyms.containsKey(required.getKey()))
                .findFirst()
                .map(required -> settings.missing(required.getKey(), required.getValue()))
                .orElseGet(() -> settings.unusable(String.valueOf(fault.getMessage())));
    }

    /** Describes the valid values of a key. Returns null if this value is valid or the key is unknown. */
    public static @Nullable String expected(String key, String value) {
        ConfigDef.ConfigKey known = KnownKeys.DEFINITION.configKeys().getOrDefault(key, DYNAMIC_ONLY.get(key));
        return known == null || isValid(known, value) ? null : expected(known, value);
    }

    private static String expected(ConfigDef.ConfigKey key, String value) {
        String range = key.validator == null ? "" : ", " + key.validator;
        return switch (key.type) {
            case SHORT -> wholeNumber(value, Short.MAX_VALUE) + range;
            case INT -> wholeNumber(value, Integer.MAX_VALUE) + range;
            case LONG -> wholeNumber(value, Long.MAX_VALUE) + range;
            case DOUBLE -> "a number" + range;
            case BOOLEAN -> "true or false";
            case LIST -> list(key, value);
            case CLASS -> "the name of a class of Kafka's libraries or of a bundle in deploy/";
            case STRING, PASSWORD -> choices(key).isEmpty() ? "a " + key.validator : "one of " + choices(key);
        };
    }

    private static String wholeNumber(String value, long max) {
        boolean isTooLarge = value.strip().matches("[0-9]+") && Double.parseDouble(value.strip()) >= (double) max;
        return isTooLarge ? "a whole number up to " + max : "a whole number";
    }

    private static String list(ConfigDef.ConfigKey key, String value) {
        if (entries(value).anyMatch(String::isEmpty)) {
            return value.isBlank() ? "one or more entries" : "a list without empty entries";
        }
        return switch (key.name) {
            case QuorumConfig.QUORUM_VOTERS_CONFIG ->
                "id@host:port of each controller, with a port up to 65535, for example 1@127.0.0.1:9093";
            case QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG ->
                "host:port of each controller, without id@ and with a port up to 65535, for example 127.0.0.1:9093";
            case GregorConfigs.HTTP_LISTENERS_CONFIG, GregorConfigs.PROXY_PROTOCOL_ADDRESSES_CONFIG ->
                String.valueOf(key.validator);
            default -> "one or more of " + choices(key);
        };
    }

    private static String advice(ConfigDef.ConfigKey key, String value) {
        if (value.isEmpty()) {
            return ", but is empty: write a value"
                    + (key.hasDefault() ? ", or remove the line to use the default" : "");
        }
        String recased = entries(value)
                .map(entry -> choices(key).stream()
                        .filter(entry::equalsIgnoreCase)
                        .findFirst()
                        .orElse(entry))
                .collect(Collectors.joining(","));
        return isValid(key, recased) ? ", in this letter case: write " + recased : "";
    }

    /** Kafka's validators show their choices only in their description. */
    private static List<String> choices(ConfigDef.ConfigKey key) {
        Matcher choices = CHOICES.matcher(String.valueOf(key.validator));
        return choices.find() ? entries(choices.group(1)).toList() : List.of();
    }

    private static Stream<String> entries(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip);
    }

    private static boolean isValid(ConfigDef.ConfigKey key, String value) {
        try {
            Object parsed = ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) {
                // ConfigDef drops repeated entries before it validates a list
                key.validator.ensureValid(
                        key.name,
                        parsed instanceof List<?> list
                                ? list.stream().distinct().toList()
                                : parsed);
            }
            return true;
        } catch (RuntimeException refused) {
            return false;
        }
    }

    private static String present(ConfigDef.ConfigKey key, Path home) {
        return key.type == ConfigDef.Type.CLASS ? "; " + DeployFolder.of(home).content() : "";
    }
}
