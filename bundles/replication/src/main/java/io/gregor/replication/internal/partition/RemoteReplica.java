package io.gregor.replication.internal.partition;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.replica.Replica;

/**
 * What a leader knows of one follower. The object is dropped when this broker stops leading the partition. Shared: any
 * thread.
 */
public final class RemoteReplica extends Replica {
    private volatile long lastThrottledMs;

    RemoteReplica(int brokerId, TopicPartition partition, MetadataCache metadata) {
        super(brokerId, partition, metadata);
    }

    /** Records that the leader throttle kept records from the follower. */
    public void markThrottled(long nowMs) {
        lastThrottledMs = nowMs;
    }

    long lastThrottledMs() {
        return lastThrottledMs;
    }
}
