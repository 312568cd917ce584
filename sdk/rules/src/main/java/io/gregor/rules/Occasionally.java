package io.gregor.rules;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Lets a line into the log at most once a minute for each subject. Shared: any thread. */
public final class Occasionally {
    private static final long PAUSE_MS = 60_000;
    private static final int MAX_SUBJECTS = 1_000;

    private final LongSupplier clockMs;
    private final Map<String, Long> lastMs = new ConcurrentHashMap<>();

    /** Takes a clock in milliseconds that never goes back. */
    public Occasionally(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Whether to log now. The subject is a topic or a rule, or whatever else operators make and clients cannot. */
    public boolean isDue(String subject) {
        long nowMs = clockMs.getAsLong();
        Long last = lastMs.get(subject);
        if (last != null && nowMs - last < PAUSE_MS) {
            return false;
        }
        if (lastMs.size() >= MAX_SUBJECTS) {
            lastMs.values().removeIf(earlier -> nowMs - earlier >= PAUSE_MS);
        }
        return last == null ? lastMs.putIfAbsent(subject, nowMs) == null : lastMs.replace(subject, last, nowMs);
    }
}
