package io.gregor.cluster.internal.judge;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The recent traffic of the nodes, in slices of about a second. Owned by the leading thread. */
final class TrafficHistory {
    static final int SLICES = 30;

    private final Deque<Map<Integer, Traffic>> totals = new ArrayDeque<>();
    private Map<Integer, Traffic> counters = Map.of();

    /** Ends a slice with these counters of all nodes. */
    void add(Map<Integer, Traffic> now) {
        Map<Integer, Traffic> earlier = totals.isEmpty() ? Map.of() : totals.getFirst();
        Map<Integer, Traffic> sums = new TreeMap<>(now);
        sums.replaceAll((node, own) -> Traffic.sum(
                Stream.of(earlier.getOrDefault(node, Traffic.NONE), own.since(counters.getOrDefault(node, own)))));
        totals.addFirst(sums);
        counters = now;
        if (slices() > SLICES) {
            totals.removeLast();
        }
    }

    /** Begins the next slice at these counters, which may have started again from 0. */
    void skipTo(Map<Integer, Traffic> now) {
        if (totals.isEmpty()) {
            add(now);
        }
        counters = now;
    }

    Watch.Baseline baseline() {
        return new Watch.Baseline(last(slices()), slices());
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
