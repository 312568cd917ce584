package io.gregor.balance.plan;

import org.apache.kafka.common.Uuid;

/**
 * What a plan is for. Immutable.
 *
 * @param topicId with {@code factor}, only for {@link Kind#REPLICAS}
 */
public record Goal(Kind kind, Uuid topicId, int factor) {
    /** Only the first moves what could stay. */
    public enum Kind {
        BALANCE,
        DECOMMISSION,
        DEMOTE,
        REPLICAS
    }

    public static Goal of(Kind kind) {
        return new Goal(kind, Uuid.ZERO_UUID, 0);
    }

    int factorOf(Layout.Partition partition) {
        return partition.topicId().equals(topicId)
                ? factor
                : partition.replicas().size();
    }

    boolean empties(Layout.Broker broker) {
        return broker.isLeaving() && (kind == Kind.BALANCE || kind == Kind.DECOMMISSION);
    }
}
