package io.gregor.replication.internal.partition;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * The leader's part of a compare-and-set on the state of a plugin. The writer has compared the value in its copy, which
 * ends at an offset. This class makes sure that no later record has the key. Immutable; the caller keeps other appends out.
 */
final class UnchangedKey {
    /** Bounds the time for which the partition is locked. A writer that is further behind catches up first. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    private UnchangedKey() {}

    /** Throws an InvalidUpdateVersionException unless the key of the first record is certainly unchanged. */
    static void require(UnifiedLog log, Records written, long sinceOffset) {
        // Compaction may have removed a tombstone from any segment but the active one.
        if (sinceOffset < Math.max(log.logStartOffset(), log.activeSegment().baseOffset())
                || sinceOffset > log.logEndOffset()
                || mayHave(log, written, sinceOffset)) {
            throw new InvalidUpdateVersionException("the key may have changed since offset=" + sinceOffset);
        }
    }

    private static boolean mayHave(UnifiedLog log, Records written, long sinceOffset) {
        long reached = sinceOffset;
        for (Record wanted : written.records()) {
            ByteBuffer key = wanted.key();
            for (RecordBatch batch : read(log, sinceOffset).batches()) {
                // A compressed batch could be of any size, and plugins write none.
                if (batch.isCompressed()) {
                    return true;
                }
                for (Record record : batch) {
                    if (record.offset() >= sinceOffset && Objects.equals(key, record.key())) {
                        return true;
                    }
                }
                reached = batch.nextOffset();
            }
        }
        return reached < log.logEndOffset();
    }

    private static Records read(UnifiedLog log, long offset) {
        try {
            return log.read(offset, MAX_BYTES, FetchIsolation.LOG_END, false).records;
        } catch (IOException unreadable) {
            throw new KafkaStorageException("partition=" + log.topicPartition() + " cannot be read", unreadable);
        }
    }
}
