package io.gregor.replication.internal.request;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Time;

/**
 * Shortens the waits of followers after this broker is elected. A follower can ask for a new leader's partition only
 * when its previous fetch has returned, and acks=all waits that long. So an election completes the delayed fetches.
 * The next ones wait briefly, because the follower may learn of the election later. Shared: any thread.
 */
final class FollowerWaits {
    private static final long BRIEF_WAIT_MS = 20;
    private static final long AFTER_ELECTION_MS = 1_000;

    private final Time time;
    private final Set<DelayedFetch> delayed = ConcurrentHashMap.newKeySet();
    private volatile long briefUntilMs = Long.MIN_VALUE;

    FollowerWaits(Time time) {
        this.time = time;
    }

    long waitMs(long requestedMs) {
        return time.hiResClockMs() < briefUntilMs ? Math.min(requestedMs, BRIEF_WAIT_MS) : requestedMs;
    }

    /** Adds a fetch that is in the purgatory. Its completion, or an election, may have come first. */
    void add(DelayedFetch fetch) {
        delayed.add(fetch);
        if (fetch.isCompleted()) {
            delayed.remove(fetch);
        } else if (waitMs(fetch.delayMs) < fetch.delayMs) {
            fetch.forceComplete();
        }
    }

    void remove(DelayedFetch fetch) {
        delayed.remove(fetch);
    }

    void elected() {
        briefUntilMs = time.hiResClockMs() + AFTER_ELECTION_MS;
        List.copyOf(delayed).forEach(DelayedFetch::forceComplete);
    }
}
