package io.gregor.replication.internal.partition;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.replica.Replica;
import org.apache.kafka.server.replica.ReplicaState;

/**
 * What a leader knows of one follower. The object is dropped when this broker stops leading the partition. Shared: any
 * thread.
 */
public final class RemoteReplica extends Replica {
    private final LogTail tail = new LogTail();
    private volatile long lastThrottledMs;
    private volatile long lastIdleFetchMs;

    RemoteReplica(int brokerId, TopicPartition partition, MetadataCache metadata) {
        super(brokerId, partition, metadata);
    }

    /** Includes the fetches that {@link #markIdleFetch} has recorded. */
    @Override
    public ReplicaState stateSnapshot() {
        ReplicaState read = super.stateSnapshot();
        long idleMs = lastIdleFetchMs;
        return idleMs <= read.lastCaughtUpTimeMs()
                ? read
                : new ReplicaState(
                        read.logStartOffset(),
                        read.logEndOffsetMetadata(),
                        read.lastFetchLeaderLogEndOffset(),
                        Math.max(idleMs, read.lastFetchTimeMs()),
                        idleMs,
                        read.brokerEpoch());
    }

    @Override
    public void resetReplicaState(long nowMs, long leaderEndOffset, boolean isNewLeader, boolean isInSync) {
        lastIdleFetchMs = 0;
        super.resetReplicaState(nowMs, leaderEndOffset, isNewLeader, isInSync);
    }

    /** Whether these are the follower's recorded offsets. */
    public boolean isAt(long logStartOffset, long logEndOffset) {
        ReplicaState read = super.stateSnapshot();
        return read.logEndOffset() == logEndOffset && read.logStartOffset() == logStartOffset;
    }

    /** Records a fetch that changes only the times: the follower was at the leader's log end offset, and still is. */
    public void markIdleFetch(long nowMs) {
        lastIdleFetchMs = nowMs;
    }

    LogTail tail() {
        return tail;
    }

    /** Records that the leader throttle kept records from the follower. */
    public void markThrottled(long nowMs) {
        lastThrottledMs = nowMs;
    }

    long lastThrottledMs() {
        return lastThrottledMs;
    }
}
