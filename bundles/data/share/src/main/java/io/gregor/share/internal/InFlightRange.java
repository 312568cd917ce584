package io.gregor.share.internal;

import io.gregor.internal.resident.share.ShareState;
import java.util.function.LongFunction;
import org.apache.kafka.server.share.fetch.RecordState;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive offsets of a share partition with the same state, delivery count and member. While a {@link #change} is
 * being persisted, the range keeps its old state and no other operation may change it. Owned by the lock of its share
 * partition.
 *
 * <pre>
 *  AVAILABLE ──acquired──▶ ACQUIRED ──accepted, rejected, a gap─────────────▶ removed
 *      ▲                      │  └────dead-lettered───────▶ ARCHIVING ──written──▶ removed
 *      └─released, timed out──┘
 * </pre>
 */
final class InFlightRange {
    static final String NO_MEMBER = "";

    private final long first;
    private long last;
    private RecordState state;
    private int deliveryCount;
    private String member = NO_MEMBER;
    private @Nullable AcquisitionLock lock;
    private @Nullable StateChange change;
    private @Nullable RecordState target;

    InFlightRange(long first, long last, RecordState state, int deliveryCount) {
        this.first = first;
        this.last = last;
        this.state = state;
        this.deliveryCount = deliveryCount;
    }

    /** Restores a predecessor's range. {@code locks} gives the lock for a remaining time. */
    static InFlightRange inherited(ShareState.Range left, LongFunction<AcquisitionLock> locks) {
        InFlightRange range = new InFlightRange(left.first(), left.last(), left.state(), left.deliveryCount());
        if (left.state() == RecordState.ACQUIRED) {
            AcquisitionLock held = locks.apply(left.lockLeftMs());
            held.cover(left.first(), left.last());
            range.member = left.member();
            range.renew(held);
        }
        return range;
    }

    /** The range for a successor. It must have no pending change. */
    ShareState.Range handOver(long nowMs) {
        return new ShareState.Range(first, last, state, deliveryCount, member, lock == null ? 0 : lock.leftMs(nowMs));
    }

    long first() {
        return first;
    }

    long last() {
        return last;
    }

    long size() {
        return last - first + 1;
    }

    RecordState state() {
        return state;
    }

    /** How often the records were delivered, including the current delivery. */
    int deliveryCount() {
        return deliveryCount;
    }

    /** The acquisition lock; null unless a member has acquired the range. */
    @Nullable
    AcquisitionLock lock() {
        return lock;
    }

    /** The change that is being persisted; null if there is none. */
    @Nullable
    StateChange change() {
        return change;
    }

    boolean isAvailable() {
        return state == RecordState.AVAILABLE && change == null;
    }

    boolean isHeld() {
        return state == RecordState.ACQUIRED && change == null;
    }

    boolean isHeldBy(String memberId) {
        return isHeld() && member.equals(memberId);
    }

    /** Whether the range is still in flight once its pending change is persisted. */
    boolean remainsInFlight() {
        RecordState end = target == null ? state : target;
        return end != RecordState.ACKNOWLEDGED && end != RecordState.ARCHIVED;
    }

    /** Shortens this range to end before the offset. Returns the remainder as a new range in the same state. */
    InFlightRange split(long offset) {
        InFlightRange rest = new InFlightRange(offset, last, state, deliveryCount);
        rest.member = member;
        rest.lock = lock;
        rest.change = change;
        rest.target = target;
        last = offset - 1;
        return rest;
    }

    /** Merges the next range into this one if it is adjacent and in the same state. */
    boolean merge(InFlightRange next) {
        boolean isSame = last + 1 == next.first
                && state == next.state
                && deliveryCount == next.deliveryCount
                && lock == next.lock
                && change == null
                && next.change == null
                && member.equals(next.member);
        if (isSame) {
            last = next.last;
        }
        return isSame;
    }

    void acquire(String memberId, AcquisitionLock acquisitionLock) {
        state = RecordState.ACQUIRED;
        deliveryCount++;
        member = memberId;
        lock = acquisitionLock;
        acquisitionLock.hold(size());
    }

    void renew(AcquisitionLock acquisitionLock) {
        leaveLock();
        lock = acquisitionLock;
        acquisitionLock.hold(size());
    }

    /** Sets the new state, and clears the member, the lock and the pending change. */
    void free(RecordState now, int count) {
        leaveLock();
        state = now;
        deliveryCount = count;
        member = NO_MEMBER;
        change = null;
        target = null;
    }

    /** Starts a transition that takes effect when the change is persisted. */
    void begin(StateChange by, RecordState to) {
        change = by;
        target = to;
    }

    /** The state after the pending change is persisted. */
    RecordState target() {
        return target == null ? state : target;
    }

    /** Keeps the old state, because the change could not be persisted. */
    void rollBack() {
        change = null;
        target = null;
    }

    void leaveLock() {
        AcquisitionLock left = lock;
        if (left != null) {
            lock = null;
            left.leave(size());
        }
    }

    @Override
    public String toString() {
        return first + "-" + last + ":" + state + "x" + deliveryCount + (change == null ? "" : ">" + target);
    }
}
