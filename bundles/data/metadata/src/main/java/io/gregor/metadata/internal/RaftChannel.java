package io.gregor.metadata.internal;

import java.util.Map;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.KafkaNetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** Creates Raft's channel to other nodes, with the settings of the first controller listener. Immutable. */
final class RaftChannel {
    private static final long RECONNECT_BACKOFF_MAX_MS = 500;

    private RaftChannel() {}

    /** A channel, and the client that it polls. */
    record Opened(KafkaNetworkChannel channel, OutgoingClient client) {}

    /** The channel, not started; its thread's name begins with the prefix. */
    static Opened open(OutgoingSecurity security, Metrics metrics, LogContext log, String threadPrefix) {
        AbstractKafkaConfig config = security.settings().config().values();
        int requestTimeoutMs = new QuorumConfig(config).requestTimeoutMs();
        ClientSettings settings = new ClientSettings(
                log,
                "raft-client-" + config.nodeId(),
                new ClientSettings.Sensors(metrics, "raft-channel", Map.of()),
                new ClientSettings.Timeouts(
                        requestTimeoutMs,
                        config.connectionsMaxIdleMs(),
                        ClientSettings.BACKOFF_MS,
                        RECONNECT_BACKOFF_MAX_MS),
                config.socketReceiveBufferBytes(),
                MemoryPool.NONE,
                true);
        security.load(security.settings().protocol());
        OutgoingClient client = new OutgoingClient(security, Destinations.UNREGISTERED, settings);
        ListenerName listener =
                new ListenerName(config.controllerListenerNames().get(0));
        return new Opened(
                new KafkaNetworkChannel(Time.SYSTEM, listener, client, requestTimeoutMs, threadPrefix), client);
    }
}
