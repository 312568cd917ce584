package io.gregor.internal.request;

import org.apache.kafka.common.network.Send;

/** A response or throttle event from dispatch to a connection. Its callbacks run on the processor thread. */
public interface OutgoingResponse {
    /** The kinds of response. */
    enum Kind {
        /** Bytes to write; the connection is unmuted when the last one is written. */
        SEND,
        /** Nothing to write (acks=0): the connection is unmuted at once. */
        NOTHING,
        /** The connection is closed. */
        CLOSE,
        /** The connection is throttled from now on. */
        START_THROTTLE,
        /** The connection is no longer throttled. */
        END_THROTTLE
    }

    /** Which kind this is; constant. */
    Kind kind();

    /** The bytes, length first; only of {@link Kind#SEND}. Called once. */
    Send send();

    /** For {@link Kind#START_THROTTLE}, the {@code System.nanoTime} at which throttling ends; 0 if unknown. */
    default long throttledUntilNs() {
        return 0;
    }

    /** The processor has taken it from its response queue. */
    void dequeued(long nowNs);

    /**
     * The last byte was passed to the operating system, or there was nothing to write, or the connection was closed.
     */
    void completed(long nowNs);

    /** The connection closed before the response was complete. */
    void dropped();
}
