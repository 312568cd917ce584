package io.gregor.transport.internal.connection;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Collection;

/**
 * Drains the connections that one processor has of a removed or changed listener: closes each one after its last
 * response. Owned by the processor thread.
 *
 * <pre>
 *  serving ──no request left──▶ lingering: output shut, input discarded ──client closes, or 2 s──▶ closed
 *     │                              ▲
 *     └──deadline──▶ last responses ─┴──1 s──▶ closed
 * </pre>
 *
 * Closing a socket with unread bytes resets it, and the reset can overtake the last response. So the drainer shuts the
 * output first, then reads and counts further input. At the deadline it reads everything that has arrived; only those
 * requests still get a response.
 */
final class ConnectionDrainer {
    private static final long LINGER_NS = 2_000_000_000L;
    private static final long LAST_RESPONSES_NS = 1_000_000_000L;

    /** A connection whose output is shut. Immutable. */
    private record Lingering(ClientConnection connection, long closeAtNs) {}

    private final ListenerDrain drain;
    private final TransportContext transport;
    private final ConnectionSet connections;
    private final GuardedDriver guarded;
    private final ArrayDeque<Lingering> lingering = new ArrayDeque<>();
    private boolean isFinalReadDone;

    ConnectionDrainer(
            ListenerDrain drain, TransportContext transport, ConnectionSet connections, GuardedDriver guarded) {
        this.drain = drain;
        this.transport = transport;
        this.connections = connections;
        this.guarded = guarded;
    }

    /** Starts to drain these connections, of which {@code newCount} are not in the drain's report yet. */
    void include(int newCount, Collection<ClientConnection> some) {
        drain.included(newCount);
        guarded.completeEarly(some);
    }

    /** Whether the deadline has passed, so that only buffered requests are still served. */
    boolean isFinalReadDone() {
        return isFinalReadDone;
    }

    /** Shuts the output of a connection that has no response pending. */
    void shutOutput(ClientConnection connection) throws IOException {
        connection.markOutputShut();
        connection.channel().layer().socketChannel().shutdownOutput();
        connection.key().remove(SelectionKey.OP_WRITE);
        connection.key().add(SelectionKey.OP_READ);
        lingering.add(new Lingering(connection, transport.time().nanoseconds() + LINGER_NS));
    }

    /** Shuts the output and reports what is lost: a partial frame, or the buffered frames of a throttled connection. */
    void shutOutputAfterDeadline(ClientConnection connection) throws IOException {
        drain.unanswered(connection.frames().discardKept());
        if (connection.frames().hasBegun() || connection.muteState() != MuteState.NOT_MUTED) {
            drain.closed();
        }
        shutOutput(connection);
    }

    /** Counts requests that get no response. */
    void unanswered(int frames) {
        drain.unanswered(frames);
    }

    /** When {@link #checkDeadlines} is due next. */
    long nextNs() {
        Lingering first = lingering.peek();
        long own = isFinalReadDone ? drain.deadlineNs() + LAST_RESPONSES_NS : drain.deadlineNs();
        return first == null ? own : Math.min(own, first.closeAtNs());
    }

    /** Does the final read and closes connections when their deadlines have passed. */
    void checkDeadlines(long nowNs) {
        if (!isFinalReadDone && nowNs >= drain.deadlineNs()) {
            isFinalReadDone = true;
            guarded.finalRead(connections.all());
        }
        while (!lingering.isEmpty() && nowNs >= lingering.element().closeAtNs()) {
            connections.close(lingering.remove().connection());
        }
        if (nowNs >= drain.deadlineNs() + LAST_RESPONSES_NS) {
            closeRest();
        }
    }

    void closeRest() {
        for (ClientConnection connection : connections.all()) {
            if (!connection.isOutputShut()) {
                int inFlight = connection.muteState().isResponsePending() ? 1 : 0;
                drain.unanswered(inFlight + connection.frames().discardKept());
                drain.closed();
            }
            connections.close(connection);
        }
    }
}
