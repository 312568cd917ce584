package io.gregor.share.internal;

import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.dlq.ShareGroupDLQManager;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.jspecify.annotations.Nullable;

/**
 * The record state machine of a share partition (KIP-932). Owned by the lock of its share partition.
 *
 * <p>An acknowledgement takes effect only after it is persisted. A release because a lock expired or a member left
 * takes effect immediately and is persisted afterwards.
 */
final class RecordsInFlight {
    /** The acknowledge type for an offset without a record. */
    static final byte GAP = 0;

    private final InFlightWindow window;
    private final InFlightRanges ranges;

    /** Restores the persisted state. */
    RecordsInFlight(long startOffset, List<PersisterStateBatch> written) {
        this(new InFlightWindow(startOffset, written));
    }

    RecordsInFlight(InFlightWindow window) {
        this.window = window;
        ranges = window.ranges();
    }

    /** The start and end offsets of the share partition. */
    InFlightWindow window() {
        return window;
    }

    InFlightRanges ranges() {
        return ranges;
    }

    /**
     * Acquires records for a member.
     *
     * @param from the fetch offset, as returned by {@link InFlightWindow#next}
     * @param batches in log order; offsets in the gaps between them have no records
     */
    AcquiredRanges acquire(AcquireRequest request, long from, List<ReadBatch> batches, DeliveryLimits limits) {
        return new RecordAcquirer(window, request, from, limits).take(batches);
    }

    /**
     * Applies all acknowledgements or none.
     *
     * @param renewed the new acquisition lock for renewed records; null if the member renews none
     * @throws org.apache.kafka.common.errors.ApiException if the member has not acquired one of the records
     */
    StateChange acknowledge(
            String member,
            List<ShareAcknowledgementBatch> batches,
            @Nullable AcquisitionLock renewed,
            DeliveryLimits limits) {
        Acknowledgements.requireNoOverlap(batches);
        long start = window.startOffset();
        for (ShareAcknowledgementBatch batch : batches) {
            Acknowledgements.requireHeld(ranges, member, batch, start, window.endOffset());
        }
        StateChange change = new StateChange();
        for (ShareAcknowledgementBatch batch : batches) {
            Acknowledgements.byType(
                    batch, (first, last, type) -> acknowledge(change, first, last, type, renewed, limits));
        }
        return change;
    }

    private void acknowledge(
            StateChange change,
            long first,
            long last,
            byte type,
            @Nullable AcquisitionLock renewed,
            DeliveryLimits limits) {
        for (InFlightRange range : ranges.within(first, last)) {
            if (type == AcknowledgeType.RENEW.id && renewed != null) {
                range.renew(renewed);
                renewed.cover(range.first(), range.last());
                continue;
            }
            boolean isRejected = type == AcknowledgeType.REJECT.id;
            RecordState target = target(range, type, limits);
            Throwable cause =
                    isRejected ? ShareGroupDLQManager.CLIENT_REJECT : ShareGroupDLQManager.DELIVERY_COUNT_EXCEEDED;
            change.add(range, target, range.deliveryCount(), cause);
            range.begin(change, target);
        }
        ranges.join(first, last);
    }

    private RecordState target(InFlightRange range, byte type, DeliveryLimits limits) {
        if (type == AcknowledgeType.ACCEPT.id) {
            return RecordState.ACKNOWLEDGED;
        }
        if (type == GAP || range.last() < window.floor()) {
            return RecordState.ARCHIVED;
        }
        return type == AcknowledgeType.REJECT.id
                ? limits.archiveState()
                : limits.stateAfterRelease(range.deliveryCount());
    }

    /**
     * Commits a change if it was persisted, and otherwise rolls it back.
     *
     * @return the release of rolled-back records whose lock expired during the write
     */
    StateChange complete(StateChange change, boolean isWritten, DeliveryLimits limits) {
        StateChange late = new StateChange();
        for (InFlightRange range : ranges.overlapping(change.first(), change.last())) {
            if (range.change() != change) {
                continue;
            }
            AcquisitionLock lock = range.lock();
            if (isWritten) {
                settle(range, range.target(), range.deliveryCount());
            } else {
                range.rollBack();
                if (lock != null && lock.isExpired()) {
                    releaseRange(late, range, range.deliveryCount(), limits);
                }
            }
        }
        ranges.join(change.first(), change.last());
        return late;
    }

    /** Releases the records of an expired acquisition lock. */
    StateChange expire(AcquisitionLock lock, DeliveryLimits limits) {
        lock.expire();
        StateChange change = new StateChange();
        for (InFlightRange range : ranges.overlapping(lock.first(), lock.last())) {
            if (range.lock() == lock && range.isHeld()) {
                releaseRange(change, range, range.deliveryCount(), limits);
            }
        }
        ranges.join(lock.first(), lock.last());
        return change;
    }

    /** Releases all records that a member has acquired. */
    StateChange release(String member, DeliveryLimits limits) {
        StateChange change = new StateChange();
        for (InFlightRange range : List.copyOf(ranges.all())) {
            if (range.isHeldBy(member)) {
                releaseRange(change, range, range.deliveryCount(), limits);
            }
        }
        ranges.join(0, window.endOffset());
        return change;
    }

    /** Undoes an acquisition. That was not persisted, so the change is empty. */
    StateChange giveBack(String member, long first, long last) {
        for (InFlightRange range : ranges.within(first, last)) {
            if (range.isHeldBy(member)) {
                settle(range, RecordState.AVAILABLE, range.deliveryCount() - 1);
            }
        }
        ranges.join(first, last);
        return new StateChange();
    }

    private void releaseRange(StateChange change, InFlightRange range, int deliveryCount, DeliveryLimits limits) {
        RecordState now =
                range.last() < window.floor() ? RecordState.ARCHIVED : limits.stateAfterRelease(deliveryCount);
        change.add(range, now, deliveryCount, ShareGroupDLQManager.DELIVERY_COUNT_EXCEEDED);
        settle(range, now, deliveryCount);
    }

    private void settle(InFlightRange range, RecordState now, int deliveryCount) {
        range.free(now, deliveryCount);
        if (!range.remainsInFlight() || range.last() < window.floor()) {
            ranges.remove(range);
        } else {
            window.dropAvailable(range.first(), window.floor() - 1);
        }
    }

    /** The dead letters of a change that are already ARCHIVING, whether or not the change is persisted. */
    List<StateChange.DeadLetters> archivingDeadLetters(StateChange change) {
        return change.deadLetters().stream()
                .filter(letters -> ranges.overlapping(letters.first(), letters.last()).stream()
                        .anyMatch(range -> range.state() == RecordState.ARCHIVING))
                .toList();
    }

    /** Archives records after their dead-letter write has finished. */
    StateChange archiveDeadLetters(long first, long last) {
        StateChange change = new StateChange();
        for (InFlightRange range : ranges.within(first, last)) {
            if (range.state() == RecordState.ARCHIVING) {
                change.add(range.first(), range.last(), RecordState.ARCHIVED, range.deliveryCount());
                ranges.remove(range);
            }
        }
        return change;
    }

    /** The records that were ARCHIVING in the persisted state, and still need their dead-letter write. */
    List<StateChange.DeadLetters> pendingDeadLetters() {
        return ranges.all().stream()
                .filter(range -> range.state() == RecordState.ARCHIVING)
                .map(range -> new StateChange.DeadLetters(
                        range.first(),
                        range.last(),
                        (short) range.deliveryCount(),
                        ShareGroupDLQManager.DELIVERY_COUNT_EXCEEDED))
                .toList();
    }

    /** Removes all ranges, which cancels their acquisition locks. */
    void clear() {
        for (InFlightRange range : List.copyOf(ranges.all())) {
            ranges.remove(range);
        }
    }

    @Override
    public String toString() {
        return window.toString();
    }
}
