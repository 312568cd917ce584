package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import java.util.Map;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** The settings in which the clients of this node differ from each other. Immutable. */
public record ClientSettings(
        LogContext log,
        String clientId,
        Sensors sensors,
        Timeouts timeouts,
        int receiveBufferBytes,
        MemoryPool responses,
        boolean discoversVersions) {
    /** Kafka's wait between two attempts to connect to a node. */
    public static final long BACKOFF_MS = 50;

    /** Where the selector's metrics go. */
    public record Sensors(Metrics metrics, String group, Map<String, String> tags) {}

    /** The limits of a request and of an idle connection, and the first and the longest wait before reconnecting. */
    public record Timeouts(int requestMs, long idleMs, long backoffMs, long backoffMaxMs) {}

    /** The settings of most clients that connect to brokers. */
    public static ClientSettings of(NodeConfig node, LogContext log, Sensors sensors) {
        AbstractKafkaConfig config = node.values();
        return new ClientSettings(
                log,
                Integer.toString(node.nodeId()),
                sensors,
                new Timeouts(config.requestTimeoutMs(), config.connectionsMaxIdleMs(), BACKOFF_MS, BACKOFF_MS),
                config.socketReceiveBufferBytes(),
                MemoryPool.NONE,
                true);
    }

    /** The same for a client that logs nothing and publishes no metrics. */
    public static ClientSettings quiet(NodeConfig node, String name) {
        LogContext silent = new LogContext() {
            @Override
            public Logger logger(Class<?> type) {
                return NOPLogger.NOP_LOGGER;
            }
        };
        return of(node, silent, new Sensors(new Metrics(), name + "-channel", Map.of()));
    }
}
