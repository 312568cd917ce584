package io.gregor.itest.faults.work;

/**
 * Owned by the thread of the faults. Decides how long clients may wait while a write to another partition hangs. The
 * limit grows with the pauses before the hang, so a slow machine is no finding.
 */
final class Pauses {
    private static final long LEAST_LIMIT_MS = 5_000;
    private static final long MOST_LIMIT_MS = 30_000;

    private long usualMs;
    private long longestMs;

    void before(long pauseMs) {
        usualMs = Math.max(usualMs, pauseMs);
    }

    void during(long pauseMs) {
        longestMs = Math.max(longestMs, pauseMs);
    }

    long limitMs() {
        return Math.max(LEAST_LIMIT_MS, Math.min(10 * usualMs, MOST_LIMIT_MS));
    }

    boolean isTooLong() {
        return longestMs > limitMs();
    }

    @Override
    public String toString() {
        return "longestPauseMs=%d beforeTheHangMs=%d limitMs=%d".formatted(longestMs, usualMs, limitMs());
    }
}
