package io.gregor.shared.secrets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Finds references to config providers, {@code ${provider:path:key}}, and decides where a dynamic value may have one.
 * The node passes public texts on: an address in Metadata, a mechanism in a handshake, a principal's name, a host that
 * it looks up. A reference there would let the right to change settings read whatever a provider can. Immutable. Any
 * thread may call it.
 */
public final class ProviderReferences {
    /** A store opens only with a real type and file, so a secret in these keys is refused before it is used. */
    private static final Pattern OF_STORE = Pattern.compile("ssl\\.(key|trust)store\\.(type|location)");

    private ProviderReferences() {}

    /** A reference from {@code start} to before {@code end}. */
    public record Span(int start, int end) {}

    /** Finds what Kafka's {@code ConfigTransformer.DEFAULT_PATTERN} finds, but in linear time. */
    public static List<Span> in(String value) {
        List<Span> found = new ArrayList<>();
        int start = value.indexOf("${");
        while (start >= 0) {
            int end = value.indexOf('}', start) + 1;
            if (end == 0) {
                break;
            }
            if (value.substring(start, end).contains(":")) {
                found.add(new Span(start, end));
            }
            start = value.indexOf("${", end);
        }
        return found;
    }

    /** Whether the value is one reference and nothing else. */
    public static boolean isWhole(String value) {
        return in(value).equals(List.of(new Span(0, value.length())));
    }

    /**
     * Returns why these dynamic values must not be stored; empty if they may.
     *
     * @param values the new values by key; null deletes
     * @param stored the values that are stored already, which stay valid
     */
    public static Optional<String> refusal(Map<String, ? extends @Nullable String> values, Map<String, String> stored) {
        for (String key : new TreeMap<>(values).keySet()) {
            String value = values.get(key);
            if (value != null && !value.equals(stored.get(key)) && !isAllowed(key, value)) {
                return Optional.of(key + "=" + value + " must not refer to a config provider in this way, because"
                        + " clients could read what it finds: write the value itself, or put the reference into the"
                        + " configuration file");
            }
        }
        return Optional.empty();
    }

    private static boolean isAllowed(String key, String value) {
        ConfigDef.ConfigKey defined = SecretKeys.definition(key);
        if (defined == null || in(value).isEmpty()) {
            return true;
        }
        return switch (defined.type) {
            case PASSWORD -> true;
            // With digits around it, the number that a message quotes would not be the one that is hidden.
            case BOOLEAN, SHORT, INT, LONG, DOUBLE -> isWhole(value.strip());
            case STRING, LIST, CLASS -> OF_STORE.matcher(defined.name).matches() && !value.contains("..");
        };
    }
}
