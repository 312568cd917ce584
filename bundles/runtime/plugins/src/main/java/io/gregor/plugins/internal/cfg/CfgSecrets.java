package io.gregor.plugins.internal.cfg;

import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.secrets.SecretValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hides the values of {@code .cfg} files in the texts of Felix and in exceptions. The shell and the launcher get it as a
 * service with an interface of the JDK, because the launcher sees no other. Shared: any thread; only the deployer thread
 * writes.
 */
public final class CfgSecrets implements UnaryOperator<String> {
    /** The properties of that service. */
    public static final Map<String, String> SERVICE = Map.of("gregor.hides", "cfg");

    private static final String SEPARATOR = " = ";

    private volatile List<Map<String, String>> files = List.of();

    void replace(List<Map<String, String>> all) {
        files = all;
    }

    @Override
    public String apply(String text) {
        String shown = text;
        SecretValues secrets = SecretValues.NONE;
        Set<String> keys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Map<String, String> file : files) {
            keys.addAll(file.keySet());
            Map<String, String> telling = new HashMap<>(file);
            telling.values().removeIf(value -> value.matches("|true|false"));
            secrets = secrets.and(SecretValues.of(telling, key -> true));
            for (String value : telling.values()) {
                // A value that is too short to tell from other words is still known by the quotes of a parser.
                shown = shown.replace('"' + value + '"', SecretKeys.HIDDEN);
                shown = value.strip().contains("\n") ? shown.replace(value, SecretKeys.HIDDEN) : shown;
            }
        }
        return secrets.hiddenIn(Stream.of(shown.split("\n", -1))
                .map(line -> withoutProperty(line, keys))
                .collect(Collectors.joining("\n")));
    }

    /** Felix prints a property as {@code key = value} or {@code key<Type> = value}. */
    private static String withoutProperty(String line, Set<String> keys) {
        String label = line.substring(0, Math.max(0, line.indexOf(SEPARATOR)));
        return keys.contains(label.split("<", 2)[0].strip()) ? label + SEPARATOR + SecretKeys.HIDDEN : line;
    }
}
