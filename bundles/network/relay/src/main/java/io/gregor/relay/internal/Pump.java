package io.gregor.relay.internal;

import io.gregor.internal.transport.RelayedConnection;
import io.gregor.internal.transport.RelayedConnection.Flow;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Moves the bytes of one connection in both directions. It reads from a side only when the other has taken all, so a slow side holds
 * up nothing else, and it passes on the end of each direction by itself. Owned by the thread of its {@link RelayLoop}.
 */
final class Pump implements RelayLoop.Work {
    /** The socket buffers are counted anew after every 128 KiB. */
    private static final int ACCOUNT_SHIFT = 17;

    private final RelayedConnection connection;
    private final SocketChannel client;
    private final SocketChannel target;
    private final RelayMetrics.Counts counts;
    private final Runnable onEnd;
    private boolean wasLastToClient;
    private boolean takesRequests = true;

    /** The connection has reached its target. {@code onEnd} runs once it has closed. */
    Pump(RelayedConnection connection, RelayMetrics.Counts counts, Runnable onEnd) {
        this.connection = connection;
        this.client = connection.clientSocket();
        this.target = Objects.requireNonNull(connection.targetSocket());
        this.counts = counts;
        this.onEnd = onEnd;
    }

    @Override
    public void begin(RelayLoop loop) throws IOException {
        watch(loop);
    }

    @Override
    public void ready(RelayLoop loop, SelectionKey key) throws IOException {
        boolean isOfClient = key.channel().equals(client);
        int ready = key.readyOps();
        boolean hasChanged = (ready & SelectionKey.OP_WRITE) != 0;
        if (hasChanged) {
            send(isOfClient, connection.flow(isOfClient).unsent());
        }
        if ((ready & SelectionKey.OP_READ) != 0 && reads(!isOfClient)) {
            hasChanged |= move(loop, !isOfClient);
        }
        if (connection.flow(true).hasEnded() && connection.flow(false).hasEnded()) {
            close(loop);
        } else if (hasChanged) {
            watch(loop);
        }
    }

    private boolean reads(boolean isToClient) {
        Flow flow = connection.flow(isToClient);
        return !flow.hasEnded() && !flow.unsent().hasRemaining() && (isToClient || takesRequests);
    }

    private void watch(RelayLoop loop) throws IOException {
        loop.register(client, interest(true), this);
        loop.register(target, interest(false), this);
    }

    private int interest(boolean isOfClient) {
        return (reads(!isOfClient) ? SelectionKey.OP_READ : 0)
                | (connection.flow(isOfClient).unsent().hasRemaining() ? SelectionKey.OP_WRITE : 0);
    }

    /** Reads once, and returns whether that direction now waits or has ended. */
    private boolean move(RelayLoop loop, boolean isToClient) throws IOException {
        Flow flow = connection.flow(isToClient);
        ByteBuffer buffer = loop.buffer();
        if (read(isToClient ? target : client, buffer) < 0) {
            end(isToClient);
            return true;
        }
        send(isToClient, buffer.flip());
        if (buffer.hasRemaining() && !flow.hasEnded()) {
            loop.countUnsent(buffer.remaining());
            flow.unsent(ByteBuffer.allocate(buffer.remaining()).put(buffer).flip());
        }
        return !reads(isToClient);
    }

    /** A reset ends only what that side sends. What it has sent before must still arrive. */
    private static int read(SocketChannel from, ByteBuffer buffer) {
        try {
            return from.read(buffer);
        } catch (IOException reset) {
            return -1;
        }
    }

    private void send(boolean isToClient, ByteBuffer bytes) throws IOException {
        Flow flow = connection.flow(isToClient);
        int sent;
        try {
            sent = (isToClient ? client : target).write(bytes);
        } catch (IOException receiverIsGone) {
            flow.end();
            return;
        }
        if (!flow.unsent().hasRemaining()) {
            flow.unsent(ByteUtils.EMPTY_BUF);
        }
        wasLastToClient = isToClient;
        connection.active(System.nanoTime());
        counts.moved(isToClient, sent);
        long before = flow.bytes().getAndAdd(sent);
        if (before >> ACCOUNT_SHIFT != (before + sent) >> ACCOUNT_SHIFT) {
            connection.lease().accountBuffers(isToClient);
        }
    }

    private void end(boolean isToClient) {
        connection.flow(isToClient).end();
        connection.active(System.nanoTime());
        try {
            (isToClient ? client : target).shutdownOutput();
        } catch (IOException receiverIsGone) {
            // The other direction ends at its next read.
        }
    }

    @Override
    public void tick(RelayLoop loop, long nowNs) throws IOException {
        Flow toClient = connection.flow(true);
        Flow toTarget = connection.flow(false);
        loop.countUnsent((long) toClient.unsent().capacity() + toTarget.unsent().capacity());
        Silence silence = new Silence(
                TimeUnit.NANOSECONDS.toMillis(nowNs - connection.activeNs()),
                wasLastToClient,
                toClient.unsent().hasRemaining() || toTarget.unsent().hasRemaining());
        RelayedConnection.Drain drain = connection.drain();
        if (connection.isClosed()
                || silence.isTooLong(
                        toClient.hasEnded(),
                        toTarget.hasEnded(),
                        connection.lease().maxIdleMs())
                || (drain != null && silence.allowsClose())) {
            close(loop);
        } else if (drain != null) {
            loop.tickSoon();
            takesRequests = Silence.isAwaited(drain, nowNs);
            watch(loop);
        }
    }

    private void close(RelayLoop loop) {
        loop.remove(this);
        connection.close();
        onEnd.run();
    }

    @Override
    public void fail(Exception fault) {
        connection.close();
        onEnd.run();
    }

    @Override
    public void leave() {
        // The connection has all that the next relay needs.
    }
}
