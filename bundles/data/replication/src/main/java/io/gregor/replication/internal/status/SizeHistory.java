package io.gregor.replication.internal.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Keeps the sizes that the calls of the last minute have measured, at most one set in five seconds. Repeated calls then
 * need not wait, and get steadier rates. Shared: any thread.
 */
final class SizeHistory {
    /** The shortest interval over which a rate is computed. */
    static final long MIN_INTERVAL_MS = 1_000;

    private static final long MAX_AGE_MS = 60_000;
    private static final long SPACING_MS = 5_000;

    @GuardedBy("this")
    private final Deque<LogSizes> kept = new ArrayDeque<>();

    /** Adds sizes, and returns the oldest that cover the same replicas and were not taken before {@code notBeforeMs}. */
    synchronized Optional<LogSizes> add(LogSizes now, long notBeforeMs) {
        long oldestMs = Math.max(notBeforeMs, now.timeMs() - MAX_AGE_MS);
        kept.removeIf(old -> old.timeMs() < oldestMs
                || !old.bytes().keySet().containsAll(now.bytes().keySet()));
        if (kept.isEmpty() || now.timeMs() - kept.getLast().timeMs() >= SPACING_MS) {
            kept.add(now);
        }
        return Optional.of(kept.getFirst()).filter(oldest -> now.timeMs() - oldest.timeMs() >= MIN_INTERVAL_MS);
    }
}
