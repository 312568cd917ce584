package io.gregor.cluster.internal.judge;

import io.gregor.internal.rollout.RolloutTerms;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Time;

/**
 * Measures all nodes, and watches each one that gets a change. It throws {@link IllegalArgumentException} if one does
 * worse. Owned by the leading thread.
 */
public final class Watch {
    public static final long SLICE_MS = 1_000;

    private static final long BASELINE_MS = 5_000;
    private static final long LATER_NODE_MS = 10_000;
    private static final long PROGRESS_MS = 5_000;

    /** How much longer a node is watched while evidence is lacking or in doubt. */
    private static final long OVERTIME_MS = 30_000;

    private static final long MIN_USES = 100;
    private static final long BUSY_REQUESTS_PER_SLICE = 5;

    private final Nodes nodes;
    private final RolloutNodes members;
    private final RolloutTerms terms;
    private final Time time;
    private final TrafficHistory history = new TrafficHistory();
    private final Map<Integer, NodeJudge> judges = new LinkedHashMap<>();

    /** What a watch needs from the leading node. */
    public interface Nodes {
        /** Waits for {@link #SLICE_MS}. */
        void pause();

        Map<Integer, Reading> read();

        void say(int node, String text);
    }

    /**
     * The counters of a node. Immutable.
     *
     * @param uses how often the change was used; -1 if every request of a client counts
     * @param hidden the errors that clients have not seen
     */
    public record Reading(Traffic traffic, long uses, String hidden) {}

    /** The traffic of each node in the slices before a change. Immutable. */
    public record Baseline(Map<Integer, Traffic> traffic, int slices) {}

    public Watch(Nodes nodes, RolloutNodes members, RolloutTerms terms, Time time) {
        this.nodes = nodes;
        this.members = members;
        this.terms = terms;
        this.time = time;
    }

    /** Measures the time before the change, and returns which nodes have traffic. */
    public Predicate<Integer> measure() {
        history.add(traffic(nodes.read()));
        do {
            nextSlice();
        } while (history.slices() * SLICE_MS < Math.min(BASELINE_MS, terms.durationMs()));
        Map<Integer, Traffic> before = history.last(history.slices());
        long busy = BUSY_REQUESTS_PER_SLICE * history.slices();
        return node -> before.getOrDefault(node, Traffic.NONE).ofClients().requests() >= busy;
    }

    /** What has been measured so far. */
    public Baseline baseline() {
        return history.baseline();
    }

    /** Leaves out what has happened since the last slice. */
    public void skip() {
        history.skipTo(traffic(nodes.read()));
    }

    /** Returns when this node, which has just got the change, has passed. */
    public void observe(int node) {
        observe(node, baseline(), judges.isEmpty());
    }

    /** The same for a change that an earlier watch may have begun. Its first node is watched longer, and needs traffic. */
    public void observe(int node, Baseline baseline, boolean isFirst) {
        long durationMs = isFirst ? terms.durationMs() : Math.min(terms.durationMs(), LATER_NODE_MS);
        long neededUses = isFirst && !terms.allowsIdle() ? MIN_USES : 0;
        NodeJudge judge = new NodeJudge(node, terms, history, baseline);
        judges.put(node, judge);
        long startMs = time.hiResClockMs();
        nodes.say(node, "on trial for " + seconds(durationMs));
        long shownMs = 0;
        while (true) {
            long counted = Objects.requireNonNull(nextSlice().get(node)).uses();
            long elapsedMs = time.hiResClockMs() - startMs;
            long uses = counted < 0 ? judge.requests() : counted;
            String metrics = seconds(elapsedMs) + ": " + (counted < 0 ? "" : "uses=" + uses + " ") + judge.metrics();
            boolean isLate = elapsedMs >= durationMs + OVERTIME_MS;
            if (isLate && uses < neededUses) {
                throw new IllegalArgumentException(
                        "node " + node + ": too little traffic to tell: uses=" + uses + " needed=" + neededUses
                                + "; give it longer with --for, or do without evidence with --allow-idle");
            }
            if (isLate || (elapsedMs >= durationMs && uses >= neededUses && !judge.isInDoubt())) {
                nodes.say(node, "passed after " + metrics);
                return;
            }
            if (elapsedMs - shownMs >= PROGRESS_MS) {
                shownMs = elapsedMs;
                nodes.say(
                        node, (uses < neededUses ? "waiting for " + neededUses + " uses, " : "") + "after " + metrics);
            }
        }
    }

    /** Judges every node that has the change, not only the latest. */
    private Map<Integer, Reading> nextSlice() {
        nodes.pause();
        Map<Integer, Reading> readings = nodes.read();
        history.add(traffic(readings));
        judges.forEach((node, judge) -> judge.evaluate(members.comparedWith(node, judges.keySet()))
                .ifPresent(symptom -> {
                    String hidden = Objects.requireNonNull(readings.get(node)).hidden();
                    throw new IllegalArgumentException("node " + node + ": " + symptom
                            + (hidden.isEmpty() ? "" : "; clients were told to retry instead of " + hidden));
                }));
        return readings;
    }

    private static Map<Integer, Traffic> traffic(Map<Integer, Reading> readings) {
        Map<Integer, Traffic> all = new TreeMap<>();
        readings.forEach((node, reading) -> all.put(node, reading.traffic()));
        return all;
    }

    /** How long measuring and watching this many nodes take if all pass at once. */
    public static long usualMs(RolloutTerms terms, int nodes) {
        long firstMs = terms.durationMs();
        return nodes == 0
                ? 0
                : Math.min(BASELINE_MS, firstMs) + firstMs + (nodes - 1) * Math.min(LATER_NODE_MS, firstMs);
    }

    public static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1fs", ms / 1e3).replace(".0s", "s");
    }
}
