package io.gregor.itest.cluster;

import java.util.List;
import java.util.Set;

/** A partition as a broker describes it. Without a leader, {@code leader} is -1. Immutable. */
public record PartitionState(int leader, int leaderEpoch, List<Integer> replicas, Set<Integer> isr, Set<Integer> elr) {
    public boolean hasFullIsr() {
        return leader >= 0 && isr.containsAll(replicas);
    }
}
