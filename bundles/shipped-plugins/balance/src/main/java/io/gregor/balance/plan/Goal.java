package io.gregor.balance.plan;

import io.gregor.rules.Names;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * What a plan is for. Immutable.
 *
 * @param topics the only topics that may move; empty for all
 * @param topicId with {@code factor}, only for {@link Kind#REPLICAS}
 * @param brokerId with {@code disk}, only for {@link Kind#EMPTY}
 */
public record Goal(Kind kind, Names topics, Uuid topicId, int factor, int brokerId, String disk) {
    private static final Names ALL = new Names(List.of());

    /** Only the first moves what could stay. */
    public enum Kind {
        BALANCE,
        DECOMMISSION,
        DEMOTE,
        REPLICAS,
        /** Replaces the replicas of failed disks. */
        REBUILD,
        /** Empties one disk. */
        EMPTY
    }

    public static Goal of(Kind kind) {
        return new Goal(kind, ALL, Uuid.ZERO_UUID, 0, -1, "");
    }

    public static Goal balance(List<String> topics) {
        return new Goal(Kind.BALANCE, new Names(topics), Uuid.ZERO_UUID, 0, -1, "");
    }

    public static Goal replicas(Uuid topicId, int factor) {
        return new Goal(Kind.REPLICAS, ALL, topicId, factor, -1, "");
    }

    public static Goal empty(int brokerId, String disk) {
        return new Goal(Kind.EMPTY, ALL, Uuid.ZERO_UUID, 0, brokerId, disk);
    }

    boolean balances(Layout.Partition partition) {
        return kind == Kind.BALANCE && topics.admit(partition.name().topic());
    }

    int factorOf(Layout.Partition partition) {
        return partition.topicId().equals(topicId)
                ? factor
                : partition.replicas().size();
    }

    /** Whether this broker's replica must go. */
    boolean evicts(Layout.Broker broker, Layout.Partition partition) {
        return switch (kind) {
            case BALANCE -> balances(partition) && (broker.isLeaving() || broker.hasLost(partition));
            case DECOMMISSION -> broker.isLeaving();
            case REBUILD -> broker.hasLost(partition);
            case EMPTY -> broker.id() == brokerId && isOnDisk(broker, partition);
            case DEMOTE, REPLICAS -> false;
        };
    }

    private boolean isOnDisk(Layout.Broker broker, Layout.Partition partition) {
        return broker.disks().stream()
                .filter(one -> one.path().equals(disk))
                .anyMatch(one -> one.state() == Layout.Disk.State.FAILED
                        ? broker.hasLost(partition)
                        : one.partitions().contains(partition.name()));
    }
}
