package io.gregor.transport.internal;

import io.gregor.shared.keys.GregorConfigs;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/**
 * The settings that all listeners of a role share. Immutable.
 *
 * @param nodeId {@code node.id}
 * @param backlog {@code socket.listen.backlog.size}
 * @param sockets the settings of each socket
 * @param maxIdleMs {@code connections.max.idle.ms}, negative for ever
 * @param failedAuthenticationDelayMs {@code connection.failed.authentication.delay.ms}
 * @param drainTimeoutMs {@code gregor.listener.drain.timeout.ms}
 */
public record TransportSettings(
        int nodeId,
        int backlog,
        Sockets sockets,
        long maxIdleMs,
        int failedAuthenticationDelayMs,
        long drainTimeoutMs) {
    public static final int SYSTEM_DEFAULT = -1;

    /**
     * The settings of each socket. Immutable.
     *
     * @param maxRequestBytes {@code socket.request.max.bytes}
     * @param sendBufferBytes {@code socket.send.buffer.bytes}, -1 for the operating system's
     * @param receiveBufferBytes {@code socket.receive.buffer.bytes}, -1 for the operating system's
     * @param buffersMaxBytes {@code gregor.socket.buffers.max.bytes}, -1 for a share of the machine's memory
     */
    public record Sockets(int maxRequestBytes, int sendBufferBytes, int receiveBufferBytes, long buffersMaxBytes) {
        public static Sockets of(AbstractKafkaConfig values) {
            return new Sockets(
                    values.socketRequestMaxBytes(),
                    values.socketSendBufferBytes(),
                    values.socketReceiveBufferBytes(),
                    values.getLong(GregorConfigs.SOCKET_BUFFERS_MAX_BYTES_CONFIG));
        }
    }

    public static TransportSettings of(AbstractKafkaConfig values) {
        return new TransportSettings(
                values.nodeId(),
                values.socketListenBacklogSize(),
                Sockets.of(values),
                values.connectionsMaxIdleMs(),
                values.failedAuthenticationDelayMs(),
                values.getLong(GregorConfigs.LISTENER_DRAIN_TIMEOUT_MS_CONFIG));
    }

    public TransportSettings with(long nextMaxIdleMs, int nextFailedAuthenticationDelayMs) {
        return new TransportSettings(
                nodeId, backlog, sockets, nextMaxIdleMs, nextFailedAuthenticationDelayMs, drainTimeoutMs);
    }

    public TransportSettings with(Sockets next, long nextDrainTimeoutMs) {
        return new TransportSettings(nodeId, backlog, next, maxIdleMs, failedAuthenticationDelayMs, nextDrainTimeoutMs);
    }
}
