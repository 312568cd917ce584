package io.gregor.replication.internal;

import io.gregor.internal.resident.replication.ReplicasState;
import io.gregor.replication.internal.logdir.DirectoryMoves;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.Partitions;
import io.gregor.replication.internal.partition.ReplicaMetrics;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** Makes the partitions that a predecessor has left, and resumes the work on their logs. Immutable; the activating thread. */
record InheritedPartitions(
        BrokerContext broker,
        Partitions partitions,
        ReplicaMetrics metrics,
        DirectoryMoves moves,
        @Nullable RemoteLogNotifier remote) {
    void add(ReplicasState.Partition state) {
        Partition partition =
                new Partition(broker, state.id().topicPartition(), state.id().topicId());
        partition.inherit(state);
        partitions.put(partition);
        UnifiedLog log = state.log();
        if (log != null && !broker.logs().manager().isLogDirOnline(log.parentDir())) {
            partition.markOffline();
        } else if (!state.isOffline()) {
            metrics.add(partition);
            resumeUpkeep(partition, state.upkeep());
        }
    }

    private void resumeUpkeep(Partition partition, ReplicasState.Upkeep left) {
        if (remote != null && partition.log() != null) {
            remote.inherit(partition.topicPartition().topic(), left);
        }
        if (!left.isMoving()) {
            return;
        }
        LogManager logs = broker.logs().manager();
        if (logs.getLog(partition.topicPartition(), true).isPresent()) {
            moves.resume(partition);
        } else {
            logs.resumeCleaning(partition.topicPartition()); // the target directory has failed
        }
    }
}
