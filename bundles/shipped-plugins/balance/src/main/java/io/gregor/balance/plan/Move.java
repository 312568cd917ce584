package io.gregor.balance.plan;

import java.util.Collection;
import java.util.List;

/**
 * A partition gets other replicas or another leader, or one of its replicas another disk. Immutable.
 *
 * @param to the replicas, with the leader first; for a disk, only its broker
 * @param disk the new log directory, or empty
 */
public record Move(Layout.Partition partition, List<Integer> to, String disk) {
    public boolean isOfDisk() {
        return !disk.isEmpty();
    }

    /** The brokers that copy the partition. */
    public List<Integer> receivers() {
        return to.stream()
                .filter(id -> isOfDisk() || !partition.replicas().contains(id))
                .toList();
    }

    public long bytes() {
        return receivers().size() * partition.sizeBytes();
    }

    public static long bytes(Collection<Move> moves) {
        return moves.stream().mapToLong(Move::bytes).sum();
    }
}
