package io.gregor.balance;

import io.gregor.api.shell.Rows;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Load;
import io.gregor.balance.plan.Move;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Shows a plan: each broker before and after, and what it costs. Immutable. */
record PlanTable(Layout layout, List<Move> moves, BalanceSettings settings) {
    private static final long MOVE_MS = 200;

    /** The JSON names of {@link #brokers}. */
    static final String BROKERS_JSON =
            "broker rack state replicas replicasAfter leaders leadersAfter sizeBytes sizeAfterBytes";

    /** The JSON names of {@link #details}. */
    static final String JSON = "brokers{" + BROKERS_JSON + "} moves bytes timeMs message";

    Rows brokers() {
        Rows rows = new Rows(
                "BROKER",
                "RACK",
                "STATE",
                "REPLICAS",
                "REPLICAS-AFTER",
                "LEADERS",
                "LEADERS-AFTER",
                "SIZE=sizeBytes",
                "SIZE-AFTER=sizeAfterBytes");
        Map<Integer, Load> before = Load.of(layout, List.of());
        Map<Integer, Load> after = Load.of(layout, moves);
        for (Layout.Broker broker : layout.brokers()) {
            Load now = before.getOrDefault(broker.id(), Load.NONE);
            Load then = after.getOrDefault(broker.id(), Load.NONE);
            rows.add(
                    broker.id(),
                    broker.rack().isEmpty() ? null : broker.rack(),
                    state(broker),
                    now.replicas(),
                    then.replicas(),
                    now.leaders(),
                    then.leaders(),
                    now.bytes(),
                    then.bytes());
        }
        return rows;
    }

    private static String state(Layout.Broker broker) {
        if (broker.isLeaving() || broker.disks().isEmpty()) {
            return broker.isLeaving() ? "leaving" : "down";
        }
        if (!broker.takesReplicas() || broker.roomBytes() == 0) {
            return broker.takesReplicas() ? "full" : "cordoned";
        }
        return broker.isDemoted() ? "demoted" : "up";
    }

    /** At full speed. */
    long timeMs() {
        long receivers = moves.stream()
                .flatMap(move -> move.receivers().stream())
                .distinct()
                .count();
        double bytesPerMs = settings.bytesPerSecond() / 1000.0 * Math.max(1, Math.min(receivers, settings.moves()));
        return (long) (Move.bytes(moves) / bytesPerMs) + moves.size() * MOVE_MS;
    }

    String verdict() {
        return moves.isEmpty()
                ? "the cluster is as even as it can be"
                : "the cluster is skewed: cluster:balance would make moves=" + moves.size() + " of bytes="
                        + Progress.size(Move.bytes(moves)) + " in time=" + Progress.time(timeMs()) + " or more";
    }

    Map<String, Object> details(String message) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("brokers", brokers());
        details.put("moves", moves.size());
        details.put("bytes", Move.bytes(moves));
        details.put("timeMs", Duration.ofMillis(timeMs()));
        details.put("message", message);
        return details;
    }
}
