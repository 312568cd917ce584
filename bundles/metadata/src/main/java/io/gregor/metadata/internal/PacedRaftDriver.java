package io.gregor.metadata.internal;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.KafkaRaftClientDriver;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.fault.FaultHandler;

/**
 * The thread that polls the Raft client. Once an observer's fetch timeout has expired, Kafka's client polls without
 * waiting, which would cost each broker a core for as long as it reaches no active controller.
 */
final class PacedRaftDriver extends KafkaRaftClientDriver<ApiMessageAndVersion> {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    PacedRaftDriver(
            KafkaRaftClient<ApiMessageAndVersion> client, String threadPrefix, FaultHandler fatal, LogContext log) {
        super(client, threadPrefix, fatal, log);
    }

    @Override
    public void doWork() {
        super.doWork();
        QuorumState quorum = RaftInternals.quorum(client());
        if (quorum.isFollower()
                && quorum.isObserver()
                && quorum.followerStateOrThrow().hasFetchTimeoutExpired(Time.SYSTEM.milliseconds())) {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
