package io.gregor.balance.plan;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A partition gets other replicas or another leader, or one of its replicas another disk. Immutable.
 *
 * @param to the replicas, with the leader first; for a disk, only its broker
 * @param disk the new log directory, or empty
 * @param isRequired false if it only makes the cluster more even
 */
public record Move(Layout.Partition partition, List<Integer> to, String disk, boolean isRequired) {
    /** Whether it replaces a replica that is not in sync, and so makes an endangered partition safer. */
    public boolean isUrgent() {
        return isRequired
                && !isOfDisk()
                && partition.replicas().stream()
                        .anyMatch(id -> !to.contains(id) && !partition.isr().contains(id));
    }

    public boolean isOfDisk() {
        return !disk.isEmpty();
    }

    /** The brokers that copy the partition. */
    public List<Integer> receivers() {
        return to.stream()
                .filter(id -> isOfDisk() || !partition.replicas().contains(id))
                .toList();
    }

    /**
     * What keeps it from beginning, given the partition's present state. A required move that keeps the number of replicas
     * needs only a leader and its receivers: the controller drops a replica only once the new one is in sync. Any other
     * move waits until the replicas that stay are in sync.
     */
    public Optional<Obstacle> obstacle(int leader, List<Integer> isr, Collection<Integer> available) {
        List<Integer> receivers = receivers();
        List<Integer> needed = needed();
        List<Integer> down =
                needed.stream().filter(id -> !available.contains(id)).toList();
        if (!down.isEmpty()) {
            return Optional.of(Obstacle.down(down));
        }
        if (leader < 0) {
            return Optional.of(Obstacle.OFFLINE);
        }
        return needed.stream().allMatch(id -> isr.contains(id) || receivers.contains(id))
                ? Optional.empty()
                : Optional.of(Obstacle.OUT_OF_SYNC);
    }

    /** How many replicas are in sync when it begins: those that are now, and those that it waits for. */
    public int inSyncAtStart() {
        return (int) partition.replicas().stream()
                .filter(id -> partition.isr().contains(id) || needed().contains(id))
                .count();
    }

    private List<Integer> needed() {
        return isRequired && to.size() >= partition.replicas().size() ? receivers() : to;
    }

    public long bytes() {
        return receivers().size() * partition.sizeBytes();
    }

    public static long bytes(Collection<Move> moves) {
        return moves.stream().mapToLong(Move::bytes).sum();
    }
}
