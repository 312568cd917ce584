package io.gregor.dispatch.internal.filter;

import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes a handler thread's current filter call. Owned by the handler thread, except where a member says otherwise.
 * While {@code number} is odd, the thread is inside a filter and the other fields describe that call.
 *
 * <pre>
 *  outside (even) ──begin──▶ inside (odd) ──end──▶ outside (even)
 *                                │
 *                                └──take──▶ TAKEN: the watchdog abandons the call and its thread
 * </pre>
 */
final class CurrentFilterCall {
    /** There is no call. */
    static final long NO_CALL = Long.MAX_VALUE;

    private static final AtomicLongFieldUpdater<CurrentFilterCall> NUMBER =
            AtomicLongFieldUpdater.newUpdater(CurrentFilterCall.class, "number");

    private static final long TAKEN = -2;

    private final Thread thread;
    private final LongSupplier clockNs;
    private final LongSupplier allocatedBytes;
    private volatile long number;
    private long ownNumber;
    private @Nullable FilterCall call;
    private long startNs;
    private long startBytes;
    private long callNs;
    private long callBytes;

    /** The number that the watchdog saw last. Owned by the watchdog thread. */
    private long seenNumber;

    /**
     * @param clockNs the time
     * @param allocatedBytes what the calling thread has allocated until now
     */
    CurrentFilterCall(Thread thread, LongSupplier clockNs, LongSupplier allocatedBytes) {
        this.thread = thread;
        this.clockNs = clockNs;
        this.allocatedBytes = allocatedBytes;
    }

    Thread thread() {
        return thread;
    }

    /** Marks the start of a call. */
    void begin(FilterCall begun) {
        call = begun;
        startNs = clockNs.getAsLong();
        ownNumber++;
        number = ownNumber;
        startBytes = allocatedBytes.getAsLong();
    }

    /**
     * Marks the end of a call. Clears an interrupt that the filter left, which would close the next log file that the
     * thread reads.
     *
     * @return false if the watchdog has abandoned the call; the thread must then not touch the request
     */
    boolean end() {
        callBytes = allocatedBytes.getAsLong() - startBytes;
        callNs = clockNs.getAsLong() - startNs;
        Thread.interrupted();
        long inside = ownNumber;
        ownNumber++;
        if (!NUMBER.compareAndSet(this, inside, ownNumber)) {
            return false;
        }
        call = null;
        return true;
    }

    /** How long the last call took. */
    long callNs() {
        return callNs;
    }

    /** When the last call returned. */
    long endNs() {
        return startNs + callNs;
    }

    /** The bytes that the last call allocated. */
    long callBytes() {
        return callBytes;
    }

    private static boolean isInside(long number) {
        return (number & 1) != 0;
    }

    /** Whether the thread is in a filter. Any thread. */
    boolean isInside() {
        return isInside(number);
    }

    /** Whether the thread is in this filter. Any thread. */
    boolean isIn(BoundFilter asked) {
        FilterCall called = isInside(number) ? call : null;
        return called != null && called.filter() == asked;
    }

    /**
     * How long the call may still take; 0 or less if it is over its limit, {@link #NO_CALL} if there is none. Any
     * thread.
     */
    long leftNs(long nowNs) {
        long seen = number;
        FilterCall called = call;
        long sinceNs = startNs;
        return isInside(seen) && called != null && number == seen
                ? called.filter().limitNs() - (nowNs - sinceNs)
                : NO_CALL;
    }

    /** Whether a call is running or has run since the last check. Watchdog thread only. */
    boolean hasMoved() {
        long seen = number;
        boolean moved = seen != seenNumber || isInside(seen);
        seenNumber = seen;
        return moved;
    }

    /**
     * Abandons the call if it is over its limit and {@link #hasMoved} has seen it. Returns null otherwise, or if it has
     * just returned. Watchdog thread only.
     */
    @Nullable
    LostCall take(long nowNs) {
        long seen = number;
        FilterCall called = call;
        long tookNs = nowNs - startNs;
        if (!isInside(seen)
                || seen != seenNumber
                || called == null
                || tookNs < called.filter().limitNs()) {
            return null;
        }
        return NUMBER.compareAndSet(this, seen, TAKEN) ? new LostCall(thread, called, tookNs) : null;
    }

    /**
     * A call that the watchdog abandoned. Immutable.
     *
     * @param thread the lost thread
     * @param call the call in which the thread hangs
     * @param ns how long the call has run
     */
    record LostCall(Thread thread, FilterCall call, long ns) {}
}
