package io.gregor.shell.internal.output;

import io.gregor.internal.login.KnownClient;
import io.gregor.internal.login.LockOut;
import io.gregor.internal.login.Login;
import io.gregor.shared.text.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the warnings about clients that would not get in again. Immutable. */
public final class LockOutText {
    /** Begins a warning that names a client, and belongs to the warning above it. */
    private static final String INDENT = "  ";

    private static final int MOST_CLIENTS = 10;
    private static final int MOST_CAUSES = 10;

    /** What the clients of one warning have in common. */
    private record Cause(String listener, LockOut lockOut) {}

    private LockOutText() {}

    /** Returns a line for each cause, each followed by a line for each of its first clients. */
    public static List<String> warnings(List<KnownClient> lockedOut, long nowMs) {
        Map<Cause, Map<Login.Client, List<KnownClient>>> causes = lockedOut.stream()
                .sorted(Comparator.comparing((KnownClient one) ->
                                !Objects.requireNonNull(one.lockOut()).isCertain())
                        .thenComparing(one -> one.connections() == 0)
                        .thenComparingLong(one -> one.last().firstMs()))
                .collect(Collectors.groupingBy(
                        one -> new Cause(one.login().listener(), Objects.requireNonNull(one.lockOut())),
                        LinkedHashMap::new,
                        Collectors.groupingBy(KnownClient::client, LinkedHashMap::new, Collectors.toList())));
        List<String> lines = new ArrayList<>();
        causes.entrySet().stream().limit(MOST_CAUSES).forEach(cause -> {
            lines.add(headline(cause.getKey(), cause.getValue().size()));
            lines.addAll(clients(cause.getValue().values(), nowMs));
        });
        if (causes.size() > MOST_CAUSES) {
            lines.add("further clients are locked out for other causes: causes=" + (causes.size() - MOST_CAUSES));
        }
        return lines.stream().map(Printable::of).toList();
    }

    /** Whether a warning names a client. Only a user who may list connections sees those. */
    public static boolean namesClient(String warning) {
        return warning.startsWith(INDENT);
    }

    /** Returns a warning of any kind as a line of output. */
    public static String line(String warning) {
        return namesClient(warning) ? warning : "warning: " + warning;
    }

    /** Returns "could not" or "may not be able to". */
    public static String couldNot(LockOut lockOut) {
        return lockOut.isCertain() ? "could not" : "may not be able to";
    }

    private static String headline(Cause cause, int clients) {
        return clients + (clients == 1 ? " client " : " clients ") + couldNot(cause.lockOut())
                + " connect again to listener=" + cause.listener() + ", because "
                + cause.lockOut().cause();
    }

    /** Names one client of each principal and address first, so that the many ids of one do not hide another. */
    private static List<String> clients(Collection<List<KnownClient>> clients, long nowMs) {
        Map<List<String>, Integer> counts = new HashMap<>();
        Map<Integer, List<List<KnownClient>>> turns = new TreeMap<>();
        for (List<KnownClient> nodes : clients) {
            Login.Client client = nodes.get(0).client();
            int turn = counts.merge(List.of(client.principal(), client.address()), 1, Integer::sum);
            turns.computeIfAbsent(turn, first -> new ArrayList<>()).add(nodes);
        }
        List<String> lines = new ArrayList<>();
        turns.values().stream()
                .flatMap(List::stream)
                .limit(MOST_CLIENTS)
                .forEach(nodes -> lines.add(client(nodes, nowMs)));
        if (clients.size() > MOST_CLIENTS) {
            lines.add(INDENT + Printable.andMore(clients.size() - MOST_CLIENTS)
                    + "; client:list shows all that are remembered");
        }
        return lines;
    }

    private static String client(List<KnownClient> nodes, long nowMs) {
        Login.Client client = nodes.get(0).client();
        List<String> connected = nodes.stream()
                .filter(one -> one.connections() > 0)
                .map(KnownClient::node)
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        long seenMs = nodes.stream().mapToLong(one -> one.last().seenMs()).max().orElseThrow();
        return INDENT + client.principal() + "  client=" + (client.clientId().isEmpty() ? "-" : client.clientId())
                + "  from "
                + client.address() + "  "
                + (connected.isEmpty()
                        ? "last seen " + ago(Duration.ofMillis(nowMs - seenMs))
                        : (connected.size() == 1 ? "on broker " : "on brokers ") + String.join(",", connected));
    }

    private static String ago(Duration time) {
        if (time.toHours() >= 48) {
            return time.toDays() + " days ago";
        }
        if (time.toMinutes() >= 120) {
            return time.toHours() + " hours ago";
        }
        return time.toSeconds() >= 120 ? time.toMinutes() + " minutes ago" : "a moment ago";
    }
}
