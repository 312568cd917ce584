package io.gregor.plugins.internal.update;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an active controller that heartbeats cannot reach from fencing the brokers, whose sessions it goes on checking.
 * It resigns, as often as it is elected: another voter takes over, or the sessions begin anew. Owned by its thread.
 */
record AbsentController(Handover handover, RaftClient<?> raft, NodeConfig config, BooleanSupplier isAbsent) {
    private static final Logger LOGGER = LoggerFactory.getLogger(AbsentController.class);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A broker's last heartbeat may be a good part of the session old when the absence begins. */
    private static final int RESIGNATIONS_PER_SESSION = 3;

    /** Starts the thread if the node is a controller. It ends with the absence. */
    static void watch(NodeServices services, BooleanSupplier isAbsent) {
        services.call(NodeConfig.class, null, config -> config)
                .filter(config -> config.roles().contains(Role.CONTROLLER))
                .flatMap(config -> services.call(
                        RaftManager.class,
                        null,
                        raft -> new AbsentController(services.handover(), raft.client(), config, isAbsent)))
                .ifPresent(absent -> EngineThread.daemon("gregor-controller-absence", absent::run)
                        .start());
    }

    private void run() {
        long limitMs = config.values().getInt(KRaftConfigs.BROKER_SESSION_TIMEOUT_MS_CONFIG) / RESIGNATIONS_PER_SESSION;
        long sinceMs = Time.SYSTEM.hiResClockMs();
        while (isAbsent.getAsBoolean() && handover.isNodeRunning()) {
            LeaderAndEpoch now = raft.leaderAndEpoch();
            long nowMs = Time.SYSTEM.hiResClockMs();
            if (nowMs - sinceMs >= limitMs && now.isLeader(config.nodeId())) {
                LOGGER.info("the controller resigns, because heartbeats wait: epoch={}", now.epoch());
                raft.resign(now.epoch());
                sinceMs = nowMs;
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
