package io.gregor.internal.login;

/**
 * A series of failed attempts to get in. Nodes send it to each other. Times are in milliseconds since the epoch, and 0 if there
 * was no attempt. Immutable.
 */
public record FailedLogins(long firstMs, long lastMs, int count) {
    public static final FailedLogins NONE = new FailedLogins(0, 0, 0);

    /** A longer pause begins a new series. */
    public static final long PAUSE_MS = 120_000;

    public FailedLogins with(long nowMs) {
        return nowMs - lastMs > PAUSE_MS
                ? new FailedLogins(nowMs, nowMs, 1)
                : new FailedLogins(firstMs, nowMs, Math.max(count, count + 1));
    }
}
