package io.gregor.api.records;

import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Changes records one by one; used by {@link EditedRecords}. */
@FunctionalInterface
public interface RecordEdit {
    /**
     * Edits one record. Runs on the thread that calls {@link EditedRecords}, once per record, in order.
     *
     * @param record the decompressed record; valid during the call
     * @return the new key, value and headers, or null for no change; the record keeps its offset, sequence number and
     *     timestamp
     */
    @Nullable
    SimpleRecord edit(Record record);
}
