package io.gregor.plugins.internal.cfg;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.secrets.ProviderReferences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the references of a {@code .cfg} file with the config providers of the node's file. A rollout can bring such a file, so the allow-list
 * of dynamic values applies. A reference to an unknown provider stays text, because a plugin may have variables of its own. The names of
 * Kafka's providers are an exception, or the reference itself would serve as the secret. Immutable.
 *
 * @param node the settings of the node's file; null until they are read
 */
record CfgReferences(@Nullable AbstractConfig node) {
    private static final String PROVIDERS = AbstractConfig.CONFIG_PROVIDERS_CONFIG;
    private static final String VALUE = "value";
    private static final Set<String> OF_KAFKA = Set.of("file", "env", "directory");

    /** A refusal names the key, and never quotes the value or the provider's fault. */
    Map<String, String> resolve(String pid, Map<String, String> values) throws RefusedChangeException {
        Map<String, String> resolved = new TreeMap<>();
        for (Map.Entry<String, String> one : values.entrySet()) {
            Set<String> providers = providersIn(one.getValue());
            String value = providers.isEmpty() ? one.getValue() : lookUp(one.getValue(), providers);
            if (value == null || !providersIn(value).isEmpty()) {
                throw new RefusedChangeException(
                        "key=" + one.getKey() + " of file=" + pid + CfgFile.ENDING
                                + " refers to a secret that provider=" + String.join(",", providers) + " does not give:"
                                + " the secret is missing, or the node's " + PROVIDERS + " do not allow it",
                        "check the path and the key, the provider's " + PROVIDERS
                                + ".NAME.param.*, and the allow-list -D"
                                + AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY + ", and save the file again");
            }
            resolved.put(one.getKey(), value);
        }
        return resolved;
    }

    private Set<String> providersIn(String value) {
        List<String> known = Stream.of(
                        String.valueOf(settings().getOrDefault(PROVIDERS, "")).split(",", -1))
                .map(String::strip)
                .toList();
        return references(value)
                .map(CfgReferences::provider)
                .filter(provider -> known.contains(provider) || OF_KAFKA.contains(provider))
                .collect(Collectors.toSet());
    }

    private Map<String, Object> settings() {
        return node == null ? Map.of() : node.originals();
    }

    private static Stream<String> references(String value) {
        return ProviderReferences.in(value).stream().map(span -> value.substring(span.start(), span.end()));
    }

    private static String provider(String reference) {
        return reference.substring("${".length(), reference.indexOf(':'));
    }

    /** Kafka checks its allow-list only for the providers among the values themselves, and leaves a reference that has no result. */
    private @Nullable String lookUp(String value, Set<String> providers) {
        Map<String, Object> asked = new HashMap<>(settings());
        asked.keySet().removeIf(key -> !key.startsWith(PROVIDERS + "."));
        asked.put(PROVIDERS, String.join(",", providers));
        asked.put(VALUE, value);
        try {
            return (String) new AbstractConfig(new ConfigDef(), asked, false)
                    .originals()
                    .get(VALUE);
        } catch (RuntimeException refused) {
            return null;
        }
    }
}
