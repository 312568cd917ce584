package io.gregor.balance;

import io.gregor.api.shell.Rows;
import io.gregor.balance.plan.Goal;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Load;
import io.gregor.balance.plan.Move;
import io.gregor.balance.plan.Obstacle;
import io.gregor.balance.plan.Plan;
import io.gregor.balance.plan.Planner;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Shows a plan: each broker before and after, and what it costs. Immutable. */
record PlanTable(Layout layout, List<Move> moves, Map<TopicPartition, Obstacle> obstacles, BalanceSettings settings) {
    private static final long MOVE_MS = 200;

    /** The JSON names of {@link #brokers}. */
    static final String BROKERS_JSON =
            "broker rack state replicas replicasAfter leaders leadersAfter sizeBytes sizeAfterBytes";

    /** The JSON names of {@link #details}. */
    static final String JSON = "brokers{" + BROKERS_JSON + "} moves bytes timeMs message warnings " + Blocked.JSON;

    /** Its obstacles include those for which a move would wait. */
    static PlanTable of(Layout layout, Goal goal, BalanceSettings settings) {
        Plan plan = Planner.plan(layout, goal);
        Map<TopicPartition, Obstacle> obstacles = new HashMap<>(plan.obstacles());
        List<Integer> up = layout.upIds();
        for (Move move : plan.moves()) {
            Layout.Partition one = move.partition();
            move.obstacle(one.leader(), one.isr(), up).ifPresent(found -> obstacles.put(one.name(), found));
        }
        return new PlanTable(layout, plan.moves(), obstacles, settings);
    }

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
        if (broker.isLeaving() || !broker.isUp()) {
            return broker.isLeaving() ? "leaving" : "down";
        }
        if (broker.hasFailedDisk()) {
            return "disk-failed";
        }
        if (!broker.takesReplicas() || Layout.Disk.leastRoomBytes(broker.disks()) == 0) {
            return broker.takesReplicas() ? "full" : "cordoned";
        }
        return broker.isDemoted() ? "demoted" : "up";
    }

    /** At the full speed of the plugin. A demotion makes all its moves at once. */
    long timeMs() {
        long receivers = moves.stream()
                .flatMap(move -> move.receivers().stream())
                .distinct()
                .count();
        boolean isDemotion = moves.stream()
                .allMatch(move -> move.isRequired()
                        && move.receivers().isEmpty()
                        && move.to().size() == move.partition().replicas().size());
        double bytesPerMs = settings.bytesPerSecond() / 1000.0 * Math.max(1, Math.min(receivers, settings.moves()));
        return (long) (Move.bytes(moves) / bytesPerMs) + (isDemotion ? 0 : moves.size() * MOVE_MS);
    }

    String verdict() {
        return moves.isEmpty()
                ? "the cluster is as even as it can be"
                : "the cluster is skewed: cluster:balance would make moves=" + moves.size() + " of bytes="
                        + Progress.size(Move.bytes(moves)) + " in time=" + Progress.time(timeMs()) + " or more";
    }

    Map<String, Object> dryRun(List<String> warnings) {
        return details(
                "dry run: it would copy " + Progress.size(Move.bytes(moves)) + ", and nothing was changed", warnings);
    }

    /** Once the order has succeeded, only its warnings still hold. */
    Map<String, Object> afterwards(String message, List<String> warnings) {
        Map<TopicPartition, Obstacle> left = new HashMap<>(obstacles);
        left.values().removeIf(one -> !one.isWarning());
        return new PlanTable(layout, moves, left, settings).details(message, warnings);
    }

    Map<String, Object> details(String message, List<String> warnings) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("brokers", brokers());
        details.put("moves", moves.size());
        details.put("bytes", Move.bytes(moves));
        details.put("timeMs", Duration.ofMillis(timeMs()));
        details.put("message", message);
        details.put("warnings", warnings);
        details.put("obstacles", Blocked.rows(Blocked.of(obstacles)));
        return details;
    }
}
