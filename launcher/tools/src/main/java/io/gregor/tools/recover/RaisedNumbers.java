package io.gregor.tools.recover;

import java.time.Duration;
import java.time.Instant;

/**
 * The epochs and producer ids with which a recovered quorum begins. A copy cannot know of a recovery that has run since, so a fixed
 * margin would give out that recovery's numbers again. The numbers come from the clock instead, which runs faster than any cluster
 * uses up epochs and ids. Immutable.
 */
record RaisedNumbers(Instant now) {
    /** What an epoch rises by if the clock is not ahead of that epoch. */
    static final int EPOCH_MARGIN = 1_000_000;

    private static final long PRODUCER_IDS_PER_EPOCH = 1_000_000;
    private static final Instant ORIGIN = Instant.parse("2027-01-01T00:00:00Z");

    /** Returns the new value of an epoch of the quorum or of a partition. */
    int epoch(int ofCopy) {
        return Math.toIntExact(raised(ofCopy, 1));
    }

    long nextProducerId(long ofCopy) {
        return raised(ofCopy, PRODUCER_IDS_PER_EPOCH);
    }

    private long raised(long ofCopy, long perSecond) {
        long margin = EPOCH_MARGIN * perSecond;
        long ofClock = margin + Math.max(0, Duration.between(ORIGIN, now).toSeconds()) * perSecond;
        return ofCopy < ofClock ? ofClock : ofCopy + margin;
    }
}
