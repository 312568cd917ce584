package io.gregor.shell.internal.listener;

import io.gregor.shared.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What the brokers have replied to one call, by their ids. Immutable.
 *
 * @param failures why each of the others has no reply
 */
record Replies<T>(SortedMap<Integer, T> values, SortedMap<Integer, String> failures) {

    private static final int MOST_SHOWN = 5;

    /** Returns the replies, or refuses the command if a broker has none. */
    SortedMap<Integer, T> ofAll() {
        if (!failures.isEmpty()) {
            throw refusal(byBroker(failures));
        }
        return values;
    }

    static IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException("refused, nothing was changed: " + Printable.of(reason));
    }

    /** Joins a text of each broker into one line, which names the brokers with the same text together. */
    static String byBroker(Map<Integer, String> texts) {
        return byNode("broker", texts);
    }

    /** As {@link #byBroker}, with another word for the nodes. */
    static String byNode(String noun, Map<Integer, String> texts) {
        Map<String, List<String>> brokers = new LinkedHashMap<>();
        texts.forEach((id, text) -> brokers.computeIfAbsent(
                        brokers.containsKey(text) || brokers.size() < MOST_SHOWN ? text : "not shown",
                        first -> new ArrayList<>())
                .add(id.toString()));
        return brokers.entrySet().stream()
                .map(one -> noun + "=" + String.join(",", one.getValue()) + ": " + one.getKey())
                .collect(Collectors.joining("; "));
    }
}
