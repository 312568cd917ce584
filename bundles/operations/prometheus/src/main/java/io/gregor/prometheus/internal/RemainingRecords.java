package io.gregor.prometheus.internal;

import io.gregor.shared.fetch.AbortedBatches;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.FetchDataInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Looks for a record that a consumer would get. It reads only the headers of most batches. Immutable. */
public final class RemainingRecords {
    private static final int READ_BYTES = 1 << 20;

    /** After this many batches without a record, the rest is taken to have none either. */
    private static final int MOST_BATCHES = 10_000;

    private RemainingRecords() {}

    /**
     * Whether only gaps, markers and aborted records lie between the offset and the high watermark. The records of an open
     * transaction count as waiting.
     */
    public static boolean areNoneFrom(UnifiedLog log, long offset) throws IOException {
        long endOffset = log.highWatermark();
        long next = offset;
        int batches = 0;
        while (next < endOffset) {
            long from = next;
            FetchDataInfo read = log.read(from, READ_BYTES, FetchIsolation.TXN_COMMITTED, true);
            AbortedBatches aborted = new AbortedBatches(read.abortedTransactions.orElse(List.of()));
            for (RecordBatch batch : read.records.batches()) {
                if (!aborted.isAborted(batch) && !batch.isControlBatch() && hasRecordFrom(batch, offset)) {
                    return false;
                }
                if (++batches >= MOST_BATCHES) {
                    return true;
                }
                next = batch.nextOffset();
            }
            if (next == from) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasRecordFrom(RecordBatch batch, long offset) {
        Integer count = batch.countOrNull();
        if (count == null || count > Math.max(0, offset - batch.baseOffset())) {
            return true;
        }
        if (count == 0) {
            return false;
        }
        try (var records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() >= offset) {
                    return true;
                }
            }
        }
        return false;
    }
}
