package io.gregor.metadata.internal.role;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;

/**
 * Pauses the Raft thread after a poll if needed. Once an observer's fetch timeout has expired, Kafka's client polls
 * without waiting, which would cost each broker a core for as long as it reaches no active controller. Immutable.
 */
public record RaftPacing(KafkaRaftClient<?> client) implements Runnable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    @Override
    public void run() {
        QuorumState quorum = RaftInternals.quorum(client);
        if (quorum.isFollower()
                && quorum.isObserver()
                && quorum.followerStateOrThrow().hasFetchTimeoutExpired(Time.SYSTEM.milliseconds())) {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
