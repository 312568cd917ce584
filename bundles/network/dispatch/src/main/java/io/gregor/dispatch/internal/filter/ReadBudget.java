package io.gregor.dispatch.internal.filter;

import io.gregor.dispatch.internal.records.FetchedBatches;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.shared.fetch.OffsetBridge;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;

/** How much one fetch may still decode and copy. Owned by the thread that works on its {@link RecordExecution}. */
final class ReadBudget {
    /** A fetch ends with the partition that brings its decoded records to this size. */
    static final long LIMIT_BYTES = 8 * 1024 * 1024;

    private final ResponseRoom room;
    private final ResponseRoom.Lease lease;
    private final Map<TopicPartition, Long> offsets;
    private final boolean skipsControlBatches;
    private long decodedBytes;
    private long copiedBytes;

    ReadBudget(DispatchedRequest request, ResponseRoom room, Map<TopicPartition, Long> offsets) {
        this.room = room;
        this.lease = room.lease(request);
        this.offsets = offsets;
        this.skipsControlBatches = OffsetBridge.skipsControlBatches(request.apiKey(), request.apiVersion());
    }

    /** Whether further partitions must wait for the next fetch. */
    boolean isSpent() {
        return decodedBytes >= LIMIT_BYTES || copiedBytes >= room.portionBytes() / 2;
    }

    FetchedBatches decode(Batches stored, int oneRecordBytes) {
        FetchedBatches fetched = new FetchedBatches(
                stored.records(),
                stored.aborted(),
                offsets.getOrDefault(stored.partition(), 0L),
                new FetchedBatches.Limits(
                        room.portionBytes(), Math.min(LIMIT_BYTES, room.decodableBytes()), oneRecordBytes));
        decodedBytes += fetched.heapBytes();
        return fetched;
    }

    FetchedBatches unread(Batches stored) {
        return FetchedBatches.unread(stored.records(), offsets.getOrDefault(stored.partition(), 0L));
    }

    /** Whether to spare the filters records that would most likely not be sent. */
    boolean lacksRoomFor(String topic) {
        return lease.isHopeless(topic);
    }

    /** See {@link FetchedBatches#nextPart}. */
    boolean nextPart(FetchedBatches fetched) {
        boolean hasNext = fetched.nextPart();
        decodedBytes += hasNext ? fetched.heapBytes() : 0;
        return hasNext;
    }

    /** What the consumer gets, which is nothing if the node has no room for a copy. */
    Records send(FetchedBatches fetched, String topic) {
        Records records = fetched.result(skipsControlBatches);
        if (fetched.isAsStored()) {
            return records;
        }
        copiedBytes += records.sizeInBytes();
        return lease.hold(records.sizeInBytes(), topic) ? records : MemoryRecords.EMPTY;
    }

    /** Allows as much decoding again. Call it when no partition has decoded records. */
    void renew() {
        decodedBytes = 0;
    }
}
