package io.gregor.share.internal;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;

/** An empty {@link RecordsInFlight} for each test, with shorthand for its operations. Owned by the test's thread. */
abstract class RecordsInFlightFixture {
    static final DeliveryLimits LIMITS = new DeliveryLimits(5, 100, false);
    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;
    static final byte AVAILABLE = 0;
    static final byte ACKNOWLEDGED = 2;
    static final byte ARCHIVED = 4;

    final RecordsInFlight records = new RecordsInFlight(0, List.of());
    final List<AcquisitionLock> locks = new ArrayList<>();

    void write(StateChange change) {
        records.complete(change, true, LIMITS);
    }

    StateChange acknowledge(String member, ShareAcknowledgementBatch... batches) {
        return records.acknowledge(member, List.of(batches), null, LIMITS);
    }

    static ShareAcknowledgementBatch of(long first, long last, byte type) {
        return new ShareAcknowledgementBatch(first, last, List.of(type));
    }

    AcquiredRanges acquire(String member, long maxRecords, long from, ReadBatch... read) {
        return records.acquire(batches(member, maxRecords), from, List.of(read), LIMITS);
    }

    AcquireRequest batches(String member, long maxRecords) {
        return new AcquireRequest(member, ShareAcquireMode.BATCH_OPTIMIZED, maxRecords, 100, lock());
    }

    AcquireRequest strict(String member, long maxRecords) {
        return new AcquireRequest(member, ShareAcquireMode.RECORD_LIMIT, maxRecords, 100, lock());
    }

    AcquisitionLock lock() {
        AcquisitionLock lock = new AcquisitionLock(1000, expired -> {});
        locks.add(lock);
        return lock;
    }

    static ReadBatch batch(long first, long last) {
        return new ReadBatch(first, last, 0, 100, true);
    }

    static ReadBatch hidden(long first, long last) {
        return new ReadBatch(first, last, 0, 100, false);
    }

    static String ranges(AcquiredRanges acquired) {
        return String.join(
                " ",
                acquired.ranges().stream()
                        .map(range -> range.firstOffset() + "-" + range.lastOffset() + "x" + range.deliveryCount())
                        .toList());
    }

    static String written(StateChange change) {
        return String.join(
                " ",
                change.batches().stream()
                        .map(batch -> batch.firstOffset() + "-" + batch.lastOffset() + ":" + batch.deliveryState() + "x"
                                + batch.deliveryCount())
                        .toList());
    }
}
