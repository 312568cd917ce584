package io.gregor.share.internal;

import java.util.function.Consumer;
import org.apache.kafka.server.util.timer.TimerTask;

/**
 * The time-limited lock on records that a member acquired together. Cancels its timer task when its last record is
 * unlocked. Owned by the lock of its share partition, except for {@link #run}, which the timer thread calls on expiry.
 */
final class AcquisitionLock extends TimerTask {
    private final Consumer<AcquisitionLock> onExpired;
    private long first = Long.MAX_VALUE;
    private long last = -1;
    private long held;
    private boolean isExpired;
    private volatile long deadlineMs = Long.MAX_VALUE;

    AcquisitionLock(long durationMs, Consumer<AcquisitionLock> onExpired) {
        super(durationMs);
        this.onExpired = onExpired;
    }

    /** Notes when the timer got this lock. Any thread may call it. */
    void startsAt(long nowMs) {
        deadlineMs = nowMs + delayMs;
    }

    /** The time until expiry; the whole duration before {@link #startsAt}. */
    long leftMs(long nowMs) {
        long deadline = deadlineMs;
        return deadline == Long.MAX_VALUE ? delayMs : Math.max(0, deadline - nowMs);
    }

    /** Extends the span of offsets in which expiry looks for this lock's ranges. */
    void cover(long from, long to) {
        first = Math.min(first, from);
        last = Math.max(last, to);
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    void hold(long records) {
        held += records;
    }

    void leave(long records) {
        held -= records;
        if (held == 0) {
            cancel();
        }
    }

    boolean isHeld() {
        return held > 0;
    }

    /** Marks the lock as expired. Records with a pending state write are released later, if that write fails. */
    void expire() {
        isExpired = true;
    }

    boolean isExpired() {
        return isExpired;
    }

    @Override
    public void run() {
        onExpired.accept(this);
    }
}
