package io.gregor.replication.internal.partition;

import io.gregor.replication.internal.logdir.FutureLogCopier;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * Truncates a follower's log. Each truncation holds the partition's write lock and is counted, so that a
 * {@link FutureLogCopier} notices it. Immutable.
 */
public final class PartitionTruncations {
    private PartitionTruncations() {}

    /** Removes the records from an offset on. Throws unless this broker is a follower in the leader epoch. */
    public static void truncateTo(Partition partition, int leaderEpoch, long offset) {
        truncate(partition, leaderEpoch, logs -> logs.truncateTo(Map.of(partition.topicPartition(), offset), false));
    }

    /** Removes all records and continues at an offset. Throws unless this broker is a follower in the leader epoch. */
    public static void truncateFullyAndStartAt(Partition partition, int leaderEpoch, long offset) {
        truncate(
                partition,
                leaderEpoch,
                logs -> logs.truncateFullyAndStartAt(partition.topicPartition(), offset, false, Optional.empty()));
    }

    private static void truncate(Partition partition, int leaderEpoch, Consumer<LogManager> truncation) {
        partition.writeLock().lock();
        try {
            partition.logFor(leaderEpoch, false);
            if (partition.leadership().isLocal()) {
                throw new NotLeaderOrFollowerException("a leader's log must not be truncated: " + partition);
            }
            partition.countTruncation();
            truncation.accept(partition.broker().logs().manager());
        } finally {
            partition.writeLock().unlock();
        }
    }
}
