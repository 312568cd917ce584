package io.gregor.cluster.internal.rollout;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/** The recent traffic of the nodes, in slices of about a second. Owned by the steering thread. */
final class TrafficHistory {
    static final int SLICES = 30;

    private final Deque<Map<Integer, Traffic>> totals = new ArrayDeque<>();

    /** Ends a slice with these totals of all nodes. */
    void add(Map<Integer, Traffic> now) {
        totals.addFirst(now);
        if (slices() > SLICES) {
            totals.removeLast();
        }
    }

    int slices() {
        return totals.size() - 1;
    }

    /** The traffic of each node in the last slices. */
    Map<Integer, Traffic> last(int slices) {
        Map<Integer, Traffic> earlier =
                totals.stream().skip(Math.min(slices, slices())).findFirst().orElseThrow();
        Map<Integer, Traffic> traffic = new TreeMap<>(totals.getFirst());
        traffic.replaceAll((node, now) -> now.since(earlier.getOrDefault(node, now)));
        return traffic;
    }
}
