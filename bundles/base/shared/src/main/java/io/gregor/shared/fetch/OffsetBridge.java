package io.gregor.shared.fetch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Leads a consumer over offsets for which it gets no record. Immutable.
 *
 * <p>A consumer continues after the last offset that it finds in a response, so a response whose last records are hidden
 * must still show that offset. Some clients ignore an empty batch, or a batch's end beyond its last record. Every client
 * that knows transactions steps over a marker, so such a response ends in the commit marker of a producer that does not
 * exist.
 *
 * <p>kafka-python 2.0.2 shows markers to the application, so its response ends in an empty batch. It also throws if a
 * response has batches but no record, and gets a marker below every offset for that, which it skips.
 */
public final class OffsetBridge {
    private static final long NO_REAL_PRODUCER = Long.MAX_VALUE;
    private static final long BELOW_EVERY_OFFSET = -1;

    /** The version of kafka-python before 2.0.3. */
    private static final short OLDEST_FETCH = 4;

    private OffsetBridge() {}

    /** Whether the sender of a request can be trusted with a control batch. */
    public static boolean skipsControlBatches(short apiKey, short apiVersion) {
        return apiKey != ApiKeys.FETCH.id || apiVersion > OLDEST_FETCH;
    }

    /** A copy of the batches, in a form that moves the consumer behind {@code lastOffset}. */
    public static MemoryRecords endAt(
            List<RecordBatch> kept, long lastOffset, int leaderEpoch, boolean skipsControlBatches) {
        List<RecordBatch> batches = new ArrayList<>(kept);
        if (batches.isEmpty() && !skipsControlBatches) {
            batches.add(marker(BELOW_EVERY_OFFSET, leaderEpoch).firstBatch());
        }
        if (batches.isEmpty() || batches.get(batches.size() - 1).lastOffset() < lastOffset) {
            batches.add((skipsControlBatches ? marker(lastOffset, leaderEpoch) : empty(lastOffset, leaderEpoch))
                    .firstBatch());
        }
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(RecordBatch::sizeInBytes).reduce(0, Math::addExact));
        batches.forEach(batch -> batch.writeTo(all));
        return MemoryRecords.readableRecords(all.flip());
    }

    private static MemoryRecords marker(long offset, int leaderEpoch) {
        return MemoryRecords.withEndTransactionMarker(
                offset,
                0,
                leaderEpoch,
                NO_REAL_PRODUCER,
                (short) 0,
                new EndTransactionMarker(ControlRecordType.COMMIT, 0));
    }

    private static MemoryRecords empty(long offset, int leaderEpoch) {
        ByteBuffer bytes = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                RecordBatch.MAGIC_VALUE_V2,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                offset,
                offset,
                leaderEpoch,
                TimestampType.CREATE_TIME,
                RecordBatch.NO_TIMESTAMP,
                false,
                false);
        return MemoryRecords.readableRecords(bytes.flip());
    }
}
