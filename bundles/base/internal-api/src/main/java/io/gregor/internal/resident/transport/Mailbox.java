package io.gregor.internal.resident.transport;

import io.gregor.internal.request.OutgoingResponse;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The responses and throttle events of one connection, in order. A request in flight keeps posting here after the
 * connection has passed to another version of the transport. Shared: any thread posts; the processor takes.
 */
public final class Mailbox {

    private final ConcurrentLinkedQueue<OutgoingResponse> outgoing = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Runnable wake;

    /** Adds an event and wakes the receiver. Never blocks. */
    public void post(OutgoingResponse next) {
        outgoing.add(next);
        Runnable receiver = wake;
        if (receiver != null) {
            receiver.run();
        }
    }

    /** Removes the next event; null if there is none. */
    public @Nullable OutgoingResponse poll() {
        return outgoing.poll();
    }

    /** Drops the events of a closed connection. */
    public void drop() {
        for (OutgoingResponse next = poll(); next != null; next = poll()) {
            next.dropped();
        }
    }

    /** Sets who is woken from now on; null for nobody. A new receiver must look for earlier events itself. */
    public void receiver(@Nullable Runnable next) {
        wake = next;
    }
}
