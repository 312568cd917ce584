package io.gregor.internal.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection whose bytes this broker passes to another one. It outlives updates of the transport, which counts and lists
 * it, and of the {@link ConnectionRouter}, which moves its bytes. Shared: any thread, but the {@link Flow}s are the router's.
 */
public final class RelayedConnection {
    /** What the connection holds of the transport's limits. Shared: any thread. */
    public interface Lease {
        /** Counts the socket buffers of one direction, which grow during large transfers. */
        void accountBuffers(boolean isToClient) throws IOException;

        /** {@code connections.max.idle.ms}; negative for ever. */
        long maxIdleMs();

        /** Called once, when the connection has closed. */
        void release();
    }

    /** The times between which a connection must end, by {@link System#nanoTime}. */
    public record Drain(long beginNs, long endNs) {}

    /** One direction. Owned by the router's thread; any thread may read {@link #bytes}. */
    public static final class Flow {
        private ByteBuffer unsent = ByteUtils.EMPTY_BUF;
        private boolean hasEnded;
        private final AtomicLong bytes = new AtomicLong();

        /** What was read from one side, and not yet taken by the other. */
        public ByteBuffer unsent() {
            return unsent;
        }

        public void unsent(ByteBuffer rest) {
            unsent = rest;
        }

        /** Whether its sender has finished, or its receiver is gone. */
        public boolean hasEnded() {
            return hasEnded;
        }

        public void end() {
            hasEnded = true;
            unsent = ByteUtils.EMPTY_BUF;
        }

        /** How many its receiver has taken. */
        public AtomicLong bytes() {
            return bytes;
        }
    }

    private final String listener;
    private final SocketChannel clientSocket;
    private final InetSocketAddress client;
    private final int target;
    private final long acceptedNs;
    private final Flow toTarget = new Flow();
    private final Flow toClient = new Flow();
    private volatile long activeNs;
    private volatile @Nullable SocketChannel targetSocket;
    private volatile @Nullable Lease lease;
    private volatile @Nullable Drain drain;
    private volatile boolean isClosed;

    /** The target gets what the route has read first. */
    public RelayedConnection(String listener, SocketChannel clientSocket, ConnectionRouter.Route route, long nowNs) {
        this.listener = listener;
        this.clientSocket = clientSocket;
        this.client = route.client();
        this.target = route.to();
        this.acceptedNs = nowNs;
        this.activeNs = nowNs;
        toTarget.unsent(route.read());
    }

    public String listener() {
        return listener;
    }

    public SocketChannel clientSocket() {
        return clientSocket;
    }

    /** Behind a proxy, this is not the peer of the socket. */
    public InetSocketAddress client() {
        return client;
    }

    /** The id of the broker that serves it. */
    public int target() {
        return target;
    }

    public Flow flow(boolean isToClient) {
        return isToClient ? toClient : toTarget;
    }

    public long acceptedNs() {
        return acceptedNs;
    }

    /** When bytes last moved. */
    public long activeNs() {
        return activeNs;
    }

    public void active(long nowNs) {
        activeNs = nowNs;
    }

    /** Null until the target has accepted the connection. */
    public @Nullable SocketChannel targetSocket() {
        return targetSocket;
    }

    /** Takes the socket on which the target has accepted the connection. It closes with the client's. */
    public synchronized void reached(SocketChannel socket) {
        targetSocket = socket;
        if (isClosed) {
            Utils.closeQuietly(socket, "relayed socket");
        }
    }

    public Lease lease() {
        return Objects.requireNonNull(lease, "the transport gives it first");
    }

    /** Sets the lease, and forgets that of an earlier transport. */
    public void lease(Lease next) {
        boolean isLate;
        synchronized (this) {
            lease = next;
            isLate = isClosed;
        }
        if (isLate) {
            next.release();
        }
    }

    /** Null unless it has been told to end. */
    public @Nullable Drain drain() {
        return drain;
    }

    /** Has the router close it at a quiet moment. */
    public void drain(Drain order) {
        drain = order;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Closes both sockets at once. Returns false if they were closed already. */
    public boolean close() {
        Lease held;
        synchronized (this) {
            if (isClosed) {
                return false;
            }
            isClosed = true;
            held = lease();
        }
        Utils.closeQuietly(clientSocket, "relayed socket");
        Utils.closeQuietly(targetSocket, "relayed socket");
        held.release();
        return true;
    }
}
