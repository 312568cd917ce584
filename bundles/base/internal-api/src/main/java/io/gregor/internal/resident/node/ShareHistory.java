package io.gregor.internal.resident.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;

/** What tells a steady share from a growing one. Shared: any thread. */
final class ShareHistory {
    /** Longer than the default time between two checks for expired producers or offsets. */
    private static final long WINDOW_MS = TimeUnit.MINUTES.toMillis(11);

    @GuardedBy("this")
    private long windowStartMs;

    @GuardedBy("this")
    private long peakBytes;

    @GuardedBy("this")
    private long previousPeakBytes;

    @GuardedBy("this")
    private long assuredBytes;

    ShareHistory(long nowMs) {
        windowStartMs = nowMs;
    }

    /**
     * The room that the share keeps. Expiry drops state in steps, and a steady job needs that room again before the next
     * step. So this is the recent peak, unless more than half has gone, as when an operator makes room.
     */
    synchronized long keptBytes(long usedBytes, long nowMs) {
        if (nowMs - windowStartMs >= WINDOW_MS) {
            previousPeakBytes = nowMs - windowStartMs < 2 * WINDOW_MS ? peakBytes : 0;
            peakBytes = 0;
            windowStartMs = nowMs;
        }
        if (usedBytes < Math.max(peakBytes, previousPeakBytes) / 2) {
            previousPeakBytes = 0;
            peakBytes = 0;
        }
        peakBytes = Math.max(peakBytes, usedBytes);
        return Math.max(peakBytes, previousPeakBytes);
    }

    /** What the share may have although the budget is used up. */
    synchronized long assuredBytes() {
        return assuredBytes;
    }

    synchronized void assure(long bytes) {
        assuredBytes = bytes;
    }

    synchronized void assureAtLeast(long bytes) {
        assuredBytes = Math.max(assuredBytes, bytes);
    }
}
