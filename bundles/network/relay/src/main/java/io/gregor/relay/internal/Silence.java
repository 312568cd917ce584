package io.gregor.relay.internal;

import io.gregor.internal.transport.RelayedConnection;
import java.util.concurrent.TimeUnit;

/**
 * The time since a connection's last bytes, and when that ends it. The relay cannot see requests, so it goes by this. Immutable.
 *
 * @param isAfterResponse whether the last bytes went to the client
 * @param hasUnsent whether one side does not take what the other has sent
 */
record Silence(long ms, boolean isAfterResponse, boolean hasUnsent) {
    static final long AFTER_RESPONSE_MS = 50;

    /** A request that has no response by then is usually a long poll, which its client may repeat. */
    static final long AFTER_REQUEST_MS = 250;

    /** How long a client may keep its side open after the broker has closed. */
    static final long LINGER_MS = 10_000;

    private static final long AWAITED_NS = TimeUnit.SECONDS.toNanos(1);

    /** Whether a drain can close the connection with little harm. */
    boolean allowsClose() {
        return !hasUnsent && ms >= (isAfterResponse ? AFTER_RESPONSE_MS : AFTER_REQUEST_MS);
    }

    /** The target closes an idle connection itself. This is for those whose close the relay would not see. */
    boolean isTooLong(boolean hasTargetEnded, boolean hasClientEnded, long maxIdleMs) {
        return hasTargetEnded ? ms >= LINGER_MS : (hasClientEnded || hasUnsent) && maxIdleMs >= 0 && ms >= maxIdleMs;
    }

    /**
     * Whether a drain still waits for the client to pause. After that it passes no further request, so that a busy client gets the
     * responses to all that the target has received.
     */
    static boolean isAwaited(RelayedConnection.Drain drain, long nowNs) {
        return nowNs - drain.beginNs() < Math.min(AWAITED_NS, (drain.endNs() - drain.beginNs()) / 2);
    }
}
