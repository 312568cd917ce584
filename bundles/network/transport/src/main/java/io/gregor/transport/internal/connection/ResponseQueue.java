package io.gregor.transport.internal.connection;

import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one processor that have a response or a throttle event to process. The events themselves are
 * queued in the connection, so they keep their order while it migrates. Shared: any thread puts; the processor takes.
 *
 * <p>The queue needs no limit: a connection has at most one response and one throttle pending, and the number of
 * connections is limited.
 */
final class ResponseQueue {
    private final ConcurrentLinkedQueue<ClientConnection> ready = new ConcurrentLinkedQueue<>();
    private final Processor processor;
    private final ProcessorSelector sleep;
    private volatile boolean closed;

    ResponseQueue(Processor processor, ProcessorSelector sleep) {
        this.processor = processor;
        this.sleep = sleep;
    }

    /** Appends the connection and wakes the processor. After {@link #close}, redirects it instead. */
    void put(ClientConnection connection) {
        ready.add(connection);
        sleep.wake();
        if (closed) {
            redirect();
        }
    }

    /** Takes the first, null if there is none. */
    @Nullable
    ClientConnection poll() {
        return ready.poll();
    }

    boolean isEmpty() {
        return ready.isEmpty();
    }

    /** Takes linear time. */
    int size() {
        return ready.size();
    }

    /**
     * Redirects queued and later entries to each connection's current owner, or drops the responses if the connection
     * was closed here.
     */
    void close() {
        closed = true;
        redirect();
    }

    private void redirect() {
        for (ClientConnection next = ready.poll(); next != null; next = ready.poll()) {
            Processor owner = next.owner();
            if (owner != processor) {
                owner.post(next);
            } else if (next.isClosed()) {
                next.mailbox().drop();
            }
        }
    }
}
