package io.gregor.replication.internal.request;

import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Checks whether an append failed because the client sent unreadable batches. Immutable. */
final class ReadableBatches {
    private ReadableBatches() {}

    /** Whether every record can be read. Decompresses the batches, so call it only after an append has failed. */
    static boolean areReadable(MemoryRecords records) {
        try {
            for (MutableRecordBatch batch : records.batches()) {
                batch.ensureValid();
                try (CloseableIterator<Record> all = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
                    all.forEachRemaining(record -> {});
                }
            }
            return true;
        } catch (RuntimeException unreadable) {
            return false;
        }
    }
}
