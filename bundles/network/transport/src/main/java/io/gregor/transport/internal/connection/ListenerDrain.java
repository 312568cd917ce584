package io.gregor.transport.internal.connection;

import io.gregor.internal.change.PreparedChange;
import java.util.concurrent.atomic.AtomicInteger;

/** The deadline and the counters of a listener's drain, which all its processors share. Shared: any thread. */
public final class ListenerDrain {
    private final long deadlineNs;
    private final AtomicInteger included = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();

    /** Requests that arrive before the deadline get a response. */
    public ListenerDrain(long deadlineNs) {
        this.deadlineNs = deadlineNs;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    /** Counts connections that start to drain. */
    void included(int connections) {
        included.addAndGet(connections);
    }

    /** Counts a connection that was closed with a request unanswered or partly received. */
    void closed() {
        closed.incrementAndGet();
    }

    /** Counts complete requests that get no response. */
    void unanswered(int frames) {
        unanswered.addAndGet(frames);
    }

    /** The counters as one line for the operator. */
    public String report() {
        return PreparedChange.DRAINED + (included.get() - closed.get()) + " closed=" + closed + " unanswered="
                + unanswered;
    }
}
