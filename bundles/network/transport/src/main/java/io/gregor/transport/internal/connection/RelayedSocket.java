package io.gregor.transport.internal.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.transport.ConnectionRouter;
import io.gregor.internal.transport.RelayedConnection;
import io.gregor.internal.transport.TransportView.ConnectionRow;
import io.gregor.transport.internal.TransportSettings;
import io.gregor.transport.internal.limits.AcceptedSocket;
import io.gregor.transport.internal.limits.ConnectionQuotas.ListenerQuota;
import io.gregor.transport.internal.limits.ExcessConnections;
import io.gregor.transport.internal.limits.SocketBuffers;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What one {@link RelayedConnection} holds of this transport's limits. Shared: any thread. */
final class RelayedSocket implements RelayedConnection.Lease, ExcessConnections.Candidate {
    private final RelayedConnection connection;
    private final AcceptedSocket accepted;
    private final TransportContext transport;
    private final String id;
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @GuardedBy("this")
    private @Nullable SocketBuffers ofTarget;

    @GuardedBy("this")
    private boolean isReleased;

    RelayedSocket(RelayedConnection connection, AcceptedSocket accepted, TransportContext transport) {
        this.connection = connection;
        this.accepted = accepted;
        this.transport = transport;
        Socket socket = connection.clientSocket().socket();
        this.id = socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort() + "-"
                + accepted.address().getHostAddress() + ":"
                + connection.client().getPort() + "-relay-"
                + connection.target();
    }

    String id() {
        return id;
    }

    RelayedConnection connection() {
        return connection;
    }

    ListenerQuota quota() {
        return accepted.quota();
    }

    /** Completes when the connection has closed. */
    CompletableFuture<Boolean> released() {
        return released;
    }

    ConnectionRow row(long nowNs) {
        return new ConnectionRow(
                id,
                connection.listener(),
                -1,
                "",
                "",
                MuteState.NOT_MUTED.words(),
                0,
                -1,
                connection.flow(false).bytes().get(),
                connection.flow(true).bytes().get(),
                RoleProcessors.millis(nowNs - connection.acceptedNs()),
                RoleProcessors.millis(nowNs - connection.activeNs()),
                "",
                ConnectionRouter.NO_BROKER,
                connection.target(),
                null);
    }

    @Override
    public synchronized void accountBuffers(boolean isToClient) throws IOException {
        SocketChannel target = connection.targetSocket();
        if (isReleased || target == null) {
            return;
        }
        if (ofTarget == null) {
            ofTarget = new SocketBuffers(transport.socketBuffers(), target);
        }
        TransportSettings.Sockets set = transport.settings().sockets();
        (isToClient ? accepted.buffers() : ofTarget).accountSend(set.sendBufferBytes());
        (isToClient ? ofTarget : accepted.buffers()).accountReceive(set.receiveBufferBytes());
    }

    @Override
    public long maxIdleMs() {
        return transport.settings().maxIdleMs();
    }

    @Override
    public void release() {
        synchronized (this) {
            isReleased = true;
            accepted.buffers().release();
            if (ofTarget != null) {
                ofTarget.release();
            }
        }
        accepted.discard();
        released.complete(true);
    }

    @Override
    public boolean isProtected() {
        return false;
    }

    @Override
    public boolean isEnding() {
        return connection.drain() != null;
    }

    /** TLS hides that. */
    @Override
    public boolean isResponsePending() {
        return false;
    }

    @Override
    public long lastActiveNs() {
        return connection.activeNs();
    }

    @Override
    public boolean evict() {
        boolean isChosen = accepted.evict();
        connection.close();
        return isChosen;
    }
}
