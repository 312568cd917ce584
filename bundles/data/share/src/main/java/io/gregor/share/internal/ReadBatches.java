package io.gregor.share.internal;

import io.gregor.shared.fetch.AbortedBatches;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.server.storage.log.FetchPartitionData;

/** Scans the batch headers of a read result. The records stay in the log's files. Immutable. */
final class ReadBatches {
    private ReadBatches() {}

    /**
     * Lists the batches in order, and marks those that must not be delivered.
     *
     * @param enough the scan stops after this many offsets
     */
    static List<ReadBatch> of(FetchPartitionData read, long enough) {
        AbortedBatches aborted = new AbortedBatches(read.abortedTransactions.orElse(List.of()));
        List<ReadBatch> batches = new ArrayList<>();
        int position = 0;
        long offsets = 0;
        for (RecordBatch batch : read.records.batches()) {
            boolean isDelivered = !aborted.isAborted(batch) && !batch.isControlBatch();
            int size = batch.sizeInBytes();
            batches.add(new ReadBatch(batch.baseOffset(), batch.lastOffset(), position, size, isDelivered));
            position += size;
            offsets += batch.lastOffset() - batch.baseOffset() + 1;
            if (offsets >= enough) {
                break;
            }
        }
        return batches;
    }

    /** Slices out the whole batches that contain the acquired records, without copying. */
    static Records slice(Records records, List<ReadBatch> batches, AcquiredRanges acquired) {
        int from = -1;
        int to = 0;
        for (ReadBatch batch : batches) {
            if (batch.last() >= acquired.first() && batch.first() <= acquired.last()) {
                from = from < 0 ? batch.position() : from;
                to = batch.position() + batch.sizeBytes();
            }
        }
        return from <= 0 && to == records.sizeInBytes()
                ? records
                : records.slice(Math.max(from, 0), to - Math.max(from, 0));
    }
}
