package io.gregor.node.internal.directory;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.raft.QuorumConfig;

/**
 * Listens on the controller's port before a node formats itself. Its file cannot show that other nodes have joined it
 * since, but those keep calling. No node can know the id of a cluster that is not formatted yet, so any caller is of an
 * older one. Immutable.
 */
public final class WaitingNodes {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final int READ_LIMIT_MS = 500;

    /** In a request, the size, the API key and version, the correlation id and the client id's length come first. */
    private static final int CLIENT_ID_POSITION = 14;

    private static final byte[] RAFT_CLIENT = "raft-client-".getBytes(StandardCharsets.US_ASCII);

    private WaitingNodes() {}

    /**
     * Returns the host of a node that calls. Blocks for 1.5 fetch timeouts, in which a leader calls each missing voter.
     * A combined node with a static quorum does not wait: that is the configuration for one machine.
     */
    public static Optional<String> find(NodeConfig config) {
        if (config.roles().contains(Role.BROKER) && !new AutoFormat(config).isDynamic()) {
            return Optional.empty();
        }
        Endpoint own = config.listeners(Role.CONTROLLER).get(0);
        try (ServerSocket server = new ServerSocket()) {
            server.setReuseAddress(true);
            server.bind(
                    own.host() == null || own.host().isEmpty()
                            ? new InetSocketAddress(own.port())
                            : new InetSocketAddress(own.host(), own.port()));
            return find(server, Time.SYSTEM.timer(new QuorumConfig(config.values()).fetchTimeoutMs() * 3L / 2));
        } catch (IOException inUse) {
            return Optional.empty(); // the listener reports a port that is in use
        }
    }

    static Optional<String> find(ServerSocket server, Timer timer) throws IOException {
        for (; timer.notExpired(); timer.update()) {
            server.setSoTimeout((int) Math.min(timer.remainingMs(), Integer.MAX_VALUE));
            try (Socket caller = server.accept()) {
                if (mayBeNode(caller)) {
                    return Optional.of(caller.getInetAddress().getHostAddress());
                }
            } catch (SocketTimeoutException silent) {
                break;
            }
        }
        return Optional.empty();
    }

    /** A port probe sends nothing, and a tool has another client id. TLS hides the id, which leaves a doubt. */
    private static boolean mayBeNode(Socket caller) {
        try {
            caller.setSoTimeout(READ_LIMIT_MS);
            InputStream in = caller.getInputStream();
            byte[] head = in.readNBytes(CLIENT_ID_POSITION + RAFT_CLIENT.length);
            return head.length == CLIENT_ID_POSITION + RAFT_CLIENT.length
                    && (head[0] == TLS_HANDSHAKE
                            || ByteBuffer.wrap(head, CLIENT_ID_POSITION, RAFT_CLIENT.length)
                                    .equals(ByteBuffer.wrap(RAFT_CLIENT)));
        } catch (IOException silent) {
            return false;
        }
    }
}
