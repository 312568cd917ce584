package io.gregor.internal.replication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.server.partition.PartitionListener;

/**
 * Tells a coordinator how much of its partition is committed, until this broker stops leading it. The coordinator
 * learns of its resignation later than the partition does. By then a fetcher may have replaced its last records, so the
 * high watermark that comes from another leader must not acknowledge them. Shared: any thread.
 */
final class CommitRelay implements PartitionListener {
    private final Replicas replicas;
    private final PartitionWriter.Listener coordinator;
    private volatile boolean hasResigned;

    @GuardedBy("this")
    private long committedOffset;

    CommitRelay(Replicas replicas, PartitionWriter.Listener coordinator) {
        this.replicas = replicas;
        this.coordinator = coordinator;
    }

    /** Whether the coordinator's state may differ from the log. A later election does not change that. */
    boolean hasResigned() {
        return hasResigned;
    }

    /** The coordinator only queues an event. The lock keeps the offsets in order. */
    @Override
    public synchronized void onHighWatermarkUpdated(TopicPartition partition, long offset) {
        if (!replicas.isLeader(partition)) {
            hasResigned = true;
        }
        if (!hasResigned && offset > committedOffset) {
            committedOffset = offset;
            coordinator.onHighWatermarkUpdated(partition, offset);
        }
    }

    @Override
    public void onBecomingFollower(TopicPartition partition) {
        hasResigned = true;
    }
}
