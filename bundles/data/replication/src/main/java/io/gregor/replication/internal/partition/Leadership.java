package io.gregor.replication.internal.partition;

import io.gregor.internal.resident.replication.ReplicasState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * The leader and the epochs of a partition. Immutable.
 *
 * @param leaderId the leader's broker id, -1 for none
 * @param isLocal whether this broker has become the leader
 * @param epochStartOffset the start offset of the local leader's epoch; -1 on a follower
 */
public record Leadership(int leaderId, int leaderEpoch, int partitionEpoch, boolean isLocal, long epochStartOffset) {
    /** The value before any metadata is applied. */
    static final Leadership UNKNOWN = new Leadership(
            LeaderAndIsr.NO_LEADER,
            LeaderAndIsr.INITIAL_LEADER_EPOCH - 1,
            LeaderAndIsr.INITIAL_PARTITION_EPOCH - 1,
            false,
            LogOffsetMetadata.UNKNOWN_OFFSET_METADATA.messageOffset);

    /** This broker is a follower. The partition may have no leader. */
    static Leadership follower(PartitionRegistration registration) {
        return new Leadership(
                registration.leader,
                registration.leaderEpoch,
                registration.partitionEpoch,
                false,
                LogOffsetMetadata.UNKNOWN_OFFSET_METADATA.messageOffset);
    }

    /** This broker leads; its epoch starts at the offset. */
    public static Leadership leader(PartitionRegistration registration, long epochStartOffset) {
        return new Leadership(
                registration.leader, registration.leaderEpoch, registration.partitionEpoch, true, epochStartOffset);
    }

    /** A copy with the partition epoch from an AlterPartition response. */
    Leadership confirmed(int newPartitionEpoch) {
        return new Leadership(leaderId, leaderEpoch, newPartitionEpoch, isLocal, epochStartOffset);
    }

    /** A copy for a deleted, offline or failed replica: the same epochs, but no leader. */
    Leadership gone() {
        return new Leadership(
                LeaderAndIsr.NO_LEADER,
                leaderEpoch,
                partitionEpoch,
                false,
                LogOffsetMetadata.UNKNOWN_OFFSET_METADATA.messageOffset);
    }

    static Leadership of(ReplicasState.Leader left) {
        return new Leadership(
                left.id(), left.leaderEpoch(), left.partitionEpoch(), left.isLocal(), left.epochStartOffset());
    }

    ReplicasState.Leader state(boolean wasKnown) {
        return new ReplicasState.Leader(leaderId, leaderEpoch, partitionEpoch, isLocal, epochStartOffset, wasKnown);
    }

    /** The error for a client that knows this leader epoch; -1 skips that check. */
    Errors errorFor(int requested, boolean onlyLeader, @Nullable UnifiedLog log) {
        if (requested != RecordBatch.NO_PARTITION_LEADER_EPOCH && requested != leaderEpoch()) {
            return requested < leaderEpoch() ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
        }
        return (onlyLeader && !isLocal()) || log == null ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
    }
}
