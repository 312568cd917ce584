package io.gregor.shell.internal.listener;

import io.gregor.internal.transport.TransportView.ConnectionRow;
import io.gregor.shell.internal.watch.Client;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that are connected to a listener, as a broker of release 0.4 asks for them. Immutable.
 *
 * @param busiest the number of connections of the clients that have most, by their descriptions
 */
public record ListenerClients(long connections, Map<String, Long> busiest) {

    private static final int MOST_REPORTED = 100;

    /** Counts those of these connections that belong to the listener. */
    public static ListenerClients of(String listener, Stream<ConnectionRow> all) {
        Map<String, Long> counts = all.filter(row -> row.listener().equalsIgnoreCase(listener))
                .collect(Collectors.groupingBy(ListenerClients::describe, Collectors.counting()));
        return new ListenerClients(
                counts.values().stream().mapToLong(Long::longValue).sum(), first(MOST_REPORTED, counts));
    }

    private static Map<String, Long> first(int most, Map<String, Long> counts) {
        Map<String, Long> first = new LinkedHashMap<>();
        new TreeMap<>(counts)
                .entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .limit(most)
                        .forEach(one -> first.put(one.getKey(), one.getValue()));
        return first;
    }

    private static String describe(ConnectionRow row) {
        Client client = Client.of(row);
        return "client=" + (client.id().isEmpty() ? "-" : client.id()) + " principal=" + client.principal()
                + " address=" + client.address();
    }
}
