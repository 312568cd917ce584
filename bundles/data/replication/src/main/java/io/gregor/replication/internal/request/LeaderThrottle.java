package io.gregor.replication.internal.request;

import io.gregor.replication.internal.partition.InSyncReplicas;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.RemoteReplica;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.quota.ReplicaQuota;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Applies {@code leader.replication.throttled.rate} to the fetches of followers (KIP-73). Members of the ISR use up the
 * rate but are never throttled, because they would drop out of the ISR. Nor is a follower that a partition under min ISR
 * needs. Shared: any thread.
 */
final class LeaderThrottle {
    private final ReplicaQuota quota;
    private final Time time;

    LeaderThrottle(ReplicaQuota quota, Time time) {
        this.quota = quota;
        this.time = time;
    }

    /** Whether the fetch must get no records of the partition now. Remembers that as the cause of the follower's lag. */
    boolean throttles(Partition partition, FetchParams params) {
        if (!params.isFromFollower()
                || partition.replicas().isr().contains(params.replicaId)
                || !quota.isThrottled(partition.topicPartition())
                || !quota.isQuotaExceeded()) {
            return false;
        }
        RemoteReplica follower = partition.replicas().remote(params.replicaId);
        if (follower != null) {
            if (isNeeded(partition, follower)) {
                return false;
            }
            follower.markThrottled(time.milliseconds());
        }
        return true;
    }

    private static boolean isNeeded(Partition partition, RemoteReplica follower) {
        UnifiedLog log = partition.leaderLog();
        InSyncReplicas replicas = partition.replicas();
        return log != null
                && replicas.isNeeded(
                        follower.brokerId(),
                        follower.stateSnapshot().logEndOffset() >= log.highWatermark(),
                        replicas.isr().size(),
                        log);
    }

    /** Records the bytes that a follower is sent. */
    void record(TopicPartition partition, int bytes) {
        if (quota.isThrottled(partition)) {
            quota.record(bytes);
        }
    }
}
