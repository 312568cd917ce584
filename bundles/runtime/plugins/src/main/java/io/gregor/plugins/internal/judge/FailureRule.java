package io.gregor.plugins.internal.judge;

/**
 * Says when too many requests or filter calls of a new bundle have gone wrong. Immutable.
 *
 * @param limitPercent the percentage points by which they may exceed the expected share: {@code --max-errors}
 */
public record FailureRule(double limitPercent) {
    /** The limit without {@code --max-errors}. */
    public static final double DEFAULT_PERCENT = 1;

    /** Fewer may be chance, and the requests to come may outweigh them. */
    static final long EVIDENT = 5;

    private static final double PERCENT = 100;

    /** Whether they are too many while the bundle still serves. {@code expected} is a share, 0 to 1. */
    boolean isBroken(long bad, long all, double expected) {
        return bad >= EVIDENT + expected * all && isOverLimit(bad, all, expected);
    }

    /** Whether they are too many if no more requests are awaited. Then a single failure can decide. */
    boolean isBrokenAtEnd(long bad, long all) {
        return isOverLimit(bad, all, 0);
    }

    private boolean isOverLimit(long bad, long all, double expected) {
        return (bad - expected * all) * PERCENT > limitPercent * all;
    }
}
