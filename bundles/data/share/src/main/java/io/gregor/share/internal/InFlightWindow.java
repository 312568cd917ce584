package io.gregor.share.internal;

import io.gregor.internal.resident.share.ShareState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/**
 * The offsets between a share partition's start offset and end offset. An offset with an {@link InFlightRange} is
 * available, acquired, or in transition. All other offsets in the window are complete or have no record. Offsets after
 * the end offset have not been delivered yet. Owned by the lock of its share partition.
 */
final class InFlightWindow {
    private final InFlightRanges ranges = new InFlightRanges();
    private long floor;
    private long end;
    private boolean isStartOffsetSent = true;
    private boolean hasPersistedStartOffset = true;

    /** Restores the persisted state. Offsets in the gaps before and between state batches are available. */
    InFlightWindow(long startOffset, List<PersisterStateBatch> written) {
        floor = startOffset;
        long position = startOffset;
        for (PersisterStateBatch batch : written) {
            long first = Math.max(batch.firstOffset(), position);
            if (first > batch.lastOffset()) {
                continue;
            }
            addAvailable(position, first - 1, 0);
            RecordState state = RecordState.forId(batch.deliveryState());
            if (state == RecordState.AVAILABLE || state == RecordState.ACQUIRED) {
                addAvailable(first, batch.lastOffset(), batch.deliveryCount());
            } else if (state == RecordState.ARCHIVING) {
                ranges.add(new InFlightRange(first, batch.lastOffset(), state, batch.deliveryCount()));
            }
            position = batch.lastOffset() + 1;
        }
        end = position - 1;
    }

    /** Restores a predecessor's window. {@code locks} gives the lock for a remaining time. */
    InFlightWindow(ShareState.Window left, LongFunction<AcquisitionLock> locks) {
        floor = left.floor();
        end = left.endOffset();
        isStartOffsetSent = left.isStartOffsetSent();
        hasPersistedStartOffset = left.hasPersistedStartOffset();
        left.ranges().forEach(range -> ranges.add(InFlightRange.inherited(range, locks)));
    }

    ShareState.Window handOver(long nowMs) {
        List<ShareState.Range> all =
                ranges.all().stream().map(range -> range.handOver(nowMs)).toList();
        return new ShareState.Window(floor, end, isStartOffsetSent, hasPersistedStartOffset, all);
    }

    private void addAvailable(long first, long last, int deliveryCount) {
        if (first <= last) {
            ranges.add(new InFlightRange(first, last, RecordState.AVAILABLE, deliveryCount));
        }
    }

    InFlightRanges ranges() {
        return ranges;
    }

    /** The log start offset, or the initial start offset if that is higher. */
    long floor() {
        return floor;
    }

    /** The first offset whose delivery is not complete. */
    long startOffset() {
        InFlightRange range = ranges.from(floor);
        return range == null ? end + 1 : Math.max(floor, range.first());
    }

    /** The last offset that was delivered or skipped. */
    long endOffset() {
        return end;
    }

    /** How many offsets in the window are complete once all pending changes are persisted. */
    long deliveryCompleteCount() {
        long start = startOffset();
        long staying = 0;
        for (InFlightRange range : ranges.all()) {
            if (range.remainsInFlight() && range.last() >= start) {
                staying += range.last() - Math.max(range.first(), start) + 1;
            }
        }
        return end - start + 1 - staying;
    }

    /** How many offsets there are from the start offset to the end offset. */
    long size() {
        return end - startOffset() + 1;
    }

    /** One ARCHIVED state batch with this delivery count for each run of offsets that have no range. */
    List<PersisterStateBatch> completeBatches(short deliveryCount) {
        List<PersisterStateBatch> batches = new ArrayList<>();
        long position = startOffset();
        while (position <= end) {
            InFlightRange next = ranges.from(position);
            long last = next == null ? end : next.first() - 1;
            if (position <= last) {
                batches.add(new PersisterStateBatch(position, last, RecordState.ARCHIVED.id(), deliveryCount));
            }
            position = next == null ? end + 1 : next.last() + 1;
        }
        return batches;
    }

    /**
     * The next offset to fetch: the first available one, or else the one after the end offset. Returns -1 if none is
     * available and too many records are in flight.
     */
    long next(DeliveryLimits limits) {
        InFlightRange range = ranges.firstAvailable(0);
        if (range != null) {
            return range.first();
        }
        return ranges.records() < limits.maxRecordLocks() ? end + 1 : -1;
    }

    /**
     * Applies a new log start offset. Acquired records below it stay acquired until they are acknowledged or released.
     */
    void moveStart(long logStart) {
        if (logStart <= floor) {
            return;
        }
        floor = logStart;
        skip(0, logStart - 1);
    }

    /** Advances the end offset over newly acquired records. */
    void extend(long last) {
        end = last;
    }

    /** Skips offsets that must not be delivered. */
    void skip(long first, long last) {
        dropAvailable(first, last);
        if (last > end) {
            end = last;
            isStartOffsetSent = false;
        }
    }

    /** Removes available offsets that are missing from the log or must not be delivered. */
    void dropAvailable(long first, long last) {
        if (first > last) {
            return;
        }
        boolean anyAvailable = ranges.overlapping(first, last).stream().anyMatch(InFlightRange::isAvailable);
        if (anyAvailable) {
            for (InFlightRange range : ranges.within(first, last)) {
                if (range.isAvailable()) {
                    ranges.remove(range);
                    isStartOffsetSent = false;
                }
            }
        }
    }

    /**
     * Whether skipped or deleted offsets need a state write of their own. Any state change would also persist them, so
     * this is true only if no record is in flight, or if the share coordinator has no start offset at all.
     */
    boolean needsStartOffsetWrite() {
        return !isStartOffsetSent && (ranges.isEmpty() || !hasPersistedStartOffset);
    }

    /** The start offset comes from {@code share.auto.offset.reset}. The next leader might resolve a later one. */
    void onStartOffsetResolved() {
        isStartOffsetSent = false;
        hasPersistedStartOffset = false;
    }

    /** A state write has succeeded. */
    void onStartOffsetPersisted() {
        hasPersistedStartOffset = true;
    }

    /** Sets whether the start offset has been sent to the share coordinator. */
    void setStartOffsetSent(boolean isKnown) {
        isStartOffsetSent = isKnown;
    }

    @Override
    public String toString() {
        return startOffset() + ".." + end + " " + ranges.all();
    }
}
