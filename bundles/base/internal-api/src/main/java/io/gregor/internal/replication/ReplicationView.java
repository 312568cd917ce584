package io.gregor.internal.replication;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of replication in the whole cluster, as one broker can determine it. A service of the replication bundle.
 * Shared: any thread that may block; a call asks other brokers and waits a few seconds at most for them.
 */
public interface ReplicationView {
    /**
     * The result of one call.
     *
     * @param rows ordered by topic and partition
     * @param unanswered the reason for each broker that was asked and gave no complete response, by broker id
     */
    record Report<T>(List<T> rows, Map<Integer, String> unanswered) {}

    /** All partitions. Sizes and offsets are asked for only where a replica is outside the ISR. */
    Report<PartitionStatus> partitions();

    /** One partition, with what each of its brokers reports. Has no row if the partition does not exist. */
    Report<PartitionStatus> partition(TopicPartition partition);

    /** The reassignments in progress. Measures for a second, unless a recent call has left sizes to compare with. */
    Report<Reassignment> reassignments();
}
