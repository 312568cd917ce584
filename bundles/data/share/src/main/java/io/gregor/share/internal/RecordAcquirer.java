package io.gregor.share.internal;

import java.util.List;
import org.apache.kafka.server.share.fetch.RecordState;

/**
 * Performs one acquisition: gives a member the first available records of a read result, up to the limits of the
 * request and the group. Owned by the lock of its share partition.
 */
final class RecordAcquirer {
    private static final long NONE_ISOLATED = -1;

    /**
     * Not even a whole batch takes the records in flight beyond this. The stored state has 20 bytes for each of them and
     * for each gap between them, and must fit into one record of 1 MiB.
     */
    private static final long MAX_RECORDS_IN_FLIGHT = 20_000;

    private final InFlightWindow window;
    private final InFlightRanges ranges;
    private final AcquireRequest request;
    private final DeliveryLimits limits;
    private final AcquiredRanges acquired;

    /**
     * The last offset of the records that are delivered separately because of their delivery count;
     * {@link #NONE_ISOLATED} if there are none.
     */
    private final long isolatedEnd;

    private long position;

    /** @param from the fetch offset, as returned by {@link InFlightWindow#next} */
    RecordAcquirer(InFlightWindow window, AcquireRequest request, long from, DeliveryLimits limits) {
        this.window = window;
        this.ranges = window.ranges();
        this.request = request;
        this.limits = limits;
        this.acquired = new AcquiredRanges(request.batchSize());
        this.position = Math.max(from, window.floor());
        this.isolatedEnd = isolatedEnd();
    }

    private long isolatedEnd() {
        InFlightRange range = ranges.firstAvailable(position);
        return range == null || !limits.isIsolated(range.deliveryCount())
                ? NONE_ISOLATED
                : Math.max(position, range.first())
                        + limits.maxRecordsPerDelivery(range.size(), range.deliveryCount())
                        - 1;
    }

    /**
     * Acquires the records.
     *
     * @param batches in log order; offsets in the gaps between them have no records
     */
    AcquiredRanges take(List<ReadBatch> batches) {
        for (ReadBatch batch : batches) {
            if (acquired.count() >= request.maxRecords() || !take(batch)) {
                break;
            }
        }
        if (!acquired.isEmpty()) {
            request.lock().cover(acquired.first(), acquired.last());
            ranges.join(acquired.first(), acquired.last());
        }
        return acquired;
    }

    /** Acquires from one batch. Returns false if the acquisition must stop. */
    private boolean take(ReadBatch batch) {
        if (batch.last() < position) {
            return true;
        }
        long first = Math.max(position, batch.first());
        if (isolatedEnd != NONE_ISOLATED && first > isolatedEnd && !acquired.isEmpty()) {
            return false;
        }
        window.dropAvailable(position, first - 1);
        if (!batch.isDeliverable()) {
            window.skip(first, batch.last());
        } else if (!takeAgain(first, Math.min(batch.last(), window.endOffset()))
                || !takeNew(Math.max(first, window.endOffset() + 1), batch.last())) {
            return false;
        }
        position = batch.last() + 1;
        return true;
    }

    private boolean takeAgain(long first, long last) {
        if (first > last) {
            return true;
        }
        for (InFlightRange range : ranges.within(first, last)) {
            if (!range.isAvailable()) {
                continue;
            }
            long size = Math.min(range.size(), request.room(acquired.count()));
            if (limits.isIsolated(range.deliveryCount())) {
                size = Math.min(size, isolatedEnd - range.first() + 1);
            }
            if (size <= 0) {
                return false;
            }
            InFlightRange taken = size < range.size()
                    ? ranges.within(range.first(), range.first() + size - 1).get(0)
                    : range;
            give(taken);
            if (taken != range || taken.last() == isolatedEnd) {
                return false;
            }
        }
        return true;
    }

    private boolean takeNew(long first, long last) {
        if (first > last) {
            return true;
        }
        long room = request.room(acquired.count());
        long free = limits.maxRecordLocks() - ranges.records();
        if (room <= 0 || free <= 0) {
            return false;
        }
        long most = request.isStrict() ? Math.min(room, free) : MAX_RECORDS_IN_FLIGHT - ranges.records();
        long size = Math.min(last - first + 1, most);
        InFlightRange fresh = new InFlightRange(first, first + size - 1, RecordState.AVAILABLE, 0);
        ranges.add(fresh);
        window.extend(fresh.last());
        give(fresh);
        return fresh.last() == last;
    }

    private void give(InFlightRange range) {
        range.acquire(request.member(), request.lock());
        acquired.add(range.first(), range.last(), range.deliveryCount());
    }
}
