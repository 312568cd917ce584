package io.gregor.dispatch.internal.thread;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Parks and unparks one handler thread, and measures its idle time. Shared: any thread, but only the handler thread
 * calls {@link #park}. The request channel's lock guards {@code isExpected} and {@code isRetired}.
 */
public final class HandlerParker {
    private final Thread thread;
    private final LongSupplier clockNs;
    private volatile boolean unparked;

    /**
     * Encodes the idle time in one field, so that readers see a consistent state. While awake: 2 * idleNs. While
     * parked: 2 * (idleNs - parkedSinceNs) + 1.
     */
    private volatile long idle;

    /** Whether the thread polls soon, because it was woken or does brief work. Guarded by the channel's lock. */
    boolean isExpected;

    /** Whether the thread ends at its next poll. Guarded by the channel's lock. */
    boolean isRetired;

    public HandlerParker(Thread thread) {
        this(thread, System::nanoTime);
    }

    HandlerParker(Thread thread, LongSupplier clockNs) {
        this.thread = thread;
        this.clockNs = clockNs;
    }

    /** Clears an earlier wake-up. Called under the channel's lock, before other threads can find this parker. */
    void preparePark() {
        unparked = false;
    }

    /** Parks until {@link #unpark} has been called since {@link #preparePark}. Clears and ignores interrupts. */
    void park() {
        if (unparked) {
            return;
        }
        long before = idle;
        long sinceNs = clockNs.getAsLong();
        idle = (before - (sinceNs << 1)) | 1;
        while (!unparked) {
            LockSupport.park(this);
            Thread.interrupted();
        }
        idle = before + ((clockNs.getAsLong() - sinceNs) << 1);
    }

    /** How long the thread has slept until now. Any thread. */
    long idleNs(long nowNs) {
        long seen = idle;
        return (seen >> 1) + ((seen & 1) == 0 ? 0 : nowNs);
    }

    /** Wakes the thread. */
    void unpark() {
        unparked = true;
        LockSupport.unpark(thread);
    }
}
