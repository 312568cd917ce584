package io.gregor.node.internal.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/**
 * Turns an exception of Kafka's classes, which often names no key, into the refusal of a setting: the one without which
 * that exception is not thrown. Immutable.
 */
final class LibraryRefusal {
    private LibraryRefusal() {}

    /** Applies rules that have no side effects. They are repeated if they fail. */
    static void check(Settings settings, NodeKafkaConfig config, Consumer<NodeKafkaConfig> rules) {
        try {
            rules.accept(config);
        } catch (InvalidSettingsException refusal) {
            throw refusal;
        } catch (RuntimeException fault) {
            String reason = reason(fault);
            throw settings.keys().stream()
                    .sorted()
                    .filter(key -> without(key, config)
                            .filter(rest -> isCured(rules, rest, reason))
                            .isPresent())
                    .findFirst()
                    .map(key -> settings.refusal(key, "", claim(settings, config, key, reason)))
                    .orElseGet(() -> settings.unusable(reason));
        }
    }

    /** Empty if the key is required. */
    private static Optional<NodeKafkaConfig> without(String key, NodeKafkaConfig config) {
        Map<String, String> rest = new HashMap<>(config.originalsStrings());
        rest.remove(key);
        try {
            return Optional.of(new NodeKafkaConfig(rest));
        } catch (ConfigException required) {
            return Optional.empty();
        }
    }

    private static boolean isCured(Consumer<NodeKafkaConfig> rules, NodeKafkaConfig config, String reason) {
        try {
            rules.accept(config);
            return true;
        } catch (RuntimeException fault) {
            return !reason(fault).equals(reason);
        }
    }

    private static String reason(RuntimeException fault) {
        return Objects.requireNonNullElse(fault.getMessage(), fault.getClass().getSimpleName());
    }

    /** Adds the values of the other keys that the reason names. */
    private static String claim(Settings settings, NodeKafkaConfig config, String key, String reason) {
        String others = Stream.of(reason.split(" "))
                .filter(word -> !word.equals(key) && config.values().containsKey(word))
                .map(other ->
                        ", with " + settings.assignment(other, config.values().get(other)))
                .collect(Collectors.joining());
        String because = settings.providedKeys().contains(key)
                ? ""
                : ": " + settings.secrets().hiddenIn(reason);
        return "cannot be used" + because + others + "; correct it, or remove it to use the default";
    }
}
