package io.gregor.shell.internal.state;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the security protocols of listeners. Immutable. */
final class Protocols {
    private Protocols() {}

    /** Returns a line for {@code --yes} if the clients of a listener need TLS or SASL before a change, and not after it. */
    static Optional<String> weakening(String listener, String before, String after) {
        String next = after.strip().toUpperCase(Locale.ROOT);
        return Stream.of("SSL", "SASL").anyMatch(layer -> before.contains(layer) && !next.contains(layer))
                ? Optional.of("listener=" + listener + " no longer demands " + before)
                : Optional.empty();
    }

    /** The same for two values of {@code listener.security.protocol.map}. */
    static Optional<String> weakening(String mapBefore, String mapAfter) {
        Map<String, String> after = parse(mapAfter);
        return parse(mapBefore).entrySet().stream()
                .flatMap(one ->
                        weakening(one.getKey(), one.getValue(), after.getOrDefault(one.getKey(), one.getValue()))
                                .stream())
                .findFirst();
    }

    private static Map<String, String> parse(String map) {
        return Stream.of(map.toUpperCase(Locale.ROOT).replaceAll("\\s", "").split(","))
                .map(entry -> entry.split(":", 2))
                .filter(entry -> entry.length == 2)
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1], (first, last) -> last));
    }
}
