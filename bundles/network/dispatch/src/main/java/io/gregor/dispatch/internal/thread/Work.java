package io.gregor.dispatch.internal.thread;

import org.apache.kafka.server.common.RequestLocal;

/** What a handler thread takes from the request channel: a request, a callback or background work. */
public interface Work {
    /** Whether the work is sure to take only microseconds, so that no other thread needs to be woken meanwhile. */
    boolean isBrief();

    /** Runs the work on a handler thread. Must catch its own faults. */
    void run(RequestLocal local);

    /** Is called instead of {@link #run} when the channel is closed. */
    void abandon();
}
