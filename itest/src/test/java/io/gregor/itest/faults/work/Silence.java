package io.gregor.itest.faults.work;

/**
 * Owned by a probe's thread. Decides when a response is overdue. Only time in which the broker keeps responding on
 * another connection counts. After an outage, TCP waits about as long again before it retransmits.
 */
final class Silence {
    private static final long OUTAGE_MS = 3_000;
    private static final long LIMIT_MS = 20_000;
    private static final long MAX_BACKOFF_MS = 120_000;

    private long respondsSinceMs;
    private long lastResponseMs;

    /** The broker has responded on the other connection. */
    void responded(long nowMs) {
        if (nowMs - lastResponseMs > OUTAGE_MS) {
            respondsSinceMs = nowMs;
        }
        lastResponseMs = nowMs;
    }

    boolean isOverdue(long waitsSinceMs) {
        long outageMs = Math.max(0, respondsSinceMs - waitsSinceMs);
        return lastResponseMs - waitsSinceMs > outageMs + Math.min(2 * outageMs, MAX_BACKOFF_MS) + LIMIT_MS;
    }
}
