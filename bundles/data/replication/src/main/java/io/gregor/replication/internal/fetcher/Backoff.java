package io.gregor.replication.internal.fetcher;

/**
 * The delay after a failure. It starts short, because most failures only mean that one broker has applied a metadata
 * change before the other, and doubles up to {@code replica.fetch.backoff.ms}. Owned by one fetcher thread.
 */
final class Backoff {
    private static final long INITIAL_MS = 20;

    private final long maxMs;
    private int failures;
    private long delayMs;
    private long dueMs;

    Backoff(long maxMs) {
        this.maxMs = maxMs;
    }

    /** Starts the next delay. Returns true once in a series of failures, when the delay reaches its maximum. */
    boolean failed(long nowMs) {
        boolean wasAtMaximum = isAtMaximum();
        delayMs = Math.min(maxMs, failures++ == 0 ? INITIAL_MS : 2 * delayMs);
        dueMs = nowMs + delayMs;
        return isAtMaximum() && !wasAtMaximum;
    }

    boolean isAtMaximum() {
        return failures > 0 && delayMs == maxMs;
    }

    long remainingMs(long nowMs) {
        return failures == 0 ? 0 : Math.max(0, dueMs - nowMs);
    }

    void reset() {
        failures = 0;
    }
}
