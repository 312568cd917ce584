package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.KnownLeader;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Leadership;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.PartitionReads;
import io.gregor.replication.internal.partition.Partitions;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Looks up the epochs, the producers and the leader of a partition, which need not be here. Shared: any thread. */
public final class PartitionQueries {
    private final BrokerContext broker;
    private final Partitions partitions;

    public PartitionQueries(BrokerContext broker, Partitions partitions) {
        this.broker = broker;
        this.partitions = partitions;
    }

    /** The end offset of a leader epoch. Errors are in the result. */
    public EpochEndOffset endOfEpoch(TopicPartition topicPartition, int currentLeaderEpoch, int leaderEpoch) {
        Partition partition = partitions.online(topicPartition);
        return partition == null
                ? new EpochEndOffset()
                        .setPartition(topicPartition.partition())
                        .setErrorCode(partitions.error(topicPartition).code())
                : PartitionReads.endOfEpoch(partition, currentLeaderEpoch, leaderEpoch, true);
    }

    /** The active producers. Errors are in the result. */
    public DescribeProducersResponseData.PartitionResponse activeProducers(TopicPartition topicPartition) {
        Partition partition = partitions.online(topicPartition);
        if (partition != null) {
            return PartitionReads.producers(partition);
        }
        Errors error = partitions.error(topicPartition);
        return new DescribeProducersResponseData.PartitionResponse()
                .setPartitionIndex(topicPartition.partition())
                .setErrorCode(error.code());
    }

    /** The leader as the local replica knows it, or else as the metadata does. */
    public KnownLeader leader(TopicPartition topicPartition) {
        Partition partition = partitions.online(topicPartition);
        if (partition != null) {
            Leadership known = partition.leadership();
            return new KnownLeader(known.leaderId(), known.leaderEpoch());
        }
        return broker.metadata()
                .getLeaderAndIsr(topicPartition.topic(), topicPartition.partition())
                .map(known -> new KnownLeader(known.leader(), known.leaderEpoch()))
                .orElse(new KnownLeader(LeaderAndIsr.NO_LEADER, RecordBatch.NO_PARTITION_LEADER_EPOCH));
    }

    /** Empty unless this broker leads the partition. */
    public Set<Integer> awaitedFollowers(TopicPartition topicPartition) {
        Partition partition = partitions.online(topicPartition);
        UnifiedLog log = partition == null ? null : partition.log();
        return partition == null || log == null
                ? Set.of()
                : partition.replicas().awaited(log);
    }
}
