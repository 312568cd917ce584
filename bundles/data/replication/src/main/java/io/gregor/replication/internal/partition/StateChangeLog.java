package io.gregor.replication.internal.partition;

import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The lines of {@code state.change.logger} about a partition's role. The caller holds the partition's write lock. */
final class StateChangeLog {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");

    private StateChangeLog() {}

    /** Called while the partition still has its previous leadership. */
    static void leaderStarts(Partition partition, PartitionRegistration registration, UnifiedLog log) {
        LOGGER.info(
                "leader starts: partition={} topicId={} leaderEpoch={} partitionEpoch={} offset={} highWatermark={} {} previousLeader={} previousLeaderEpoch={}",
                partition.topicPartition(),
                partition.topicId(),
                registration.leaderEpoch,
                registration.partitionEpoch,
                log.logEndOffset(),
                log.highWatermark(),
                partition.replicas(),
                partition.leadership().leaderId(),
                partition.leadership().leaderEpoch());
    }

    static void followerStarts(Partition partition, PartitionRegistration registration, UnifiedLog log) {
        LOGGER.info(
                "follower starts: partition={} topicId={} leader={} leaderEpoch={} partitionEpoch={} offset={} highWatermark={}",
                partition.topicPartition(),
                partition.topicId(),
                registration.leader,
                registration.leaderEpoch,
                registration.partitionEpoch,
                log.logEndOffset(),
                log.highWatermark());
    }

    static void staleChangeSkipped(Partition partition, PartitionRegistration registration) {
        LOGGER.info(
                "stale change skipped: partition={} topicId={} partitionEpoch={} known={}",
                partition.topicPartition(),
                partition.topicId(),
                registration.partitionEpoch,
                partition.leadership().partitionEpoch());
    }
}
