package io.gregor.dispatch.internal.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes filtered records. A changed batch keeps its codec, offsets, producer, sequences and leader epoch, and the
 * others are copied. Owned by the calling thread.
 *
 * <p>A consumer continues after the last offset that it finds in a response, so a response whose last records are hidden
 * must still show that offset. Some clients ignore an empty batch, or a batch's end beyond its last record. Every client
 * that knows transactions steps over a marker, so such a response ends in the commit marker of a producer that does not
 * exist.
 *
 * <p>kafka-python 2.0.2 shows markers to the application, so its response ends in an empty batch. It also throws if a
 * response has batches but no record, and gets a marker below every offset for that, which it skips.
 */
final class BatchWriter {
    private static final long NO_REAL_PRODUCER = Long.MAX_VALUE;
    private static final long BELOW_EVERY_OFFSET = -1;

    /** Spare capacity, so that a few longer values do not force a larger buffer. */
    private static final int ROOM_BYTES = 512;

    private final List<RecordBatch> batches = new ArrayList<>();

    /** A producer's batch with its changes. Damage must not get a valid checksum, nor a wrong header pass for gaps. */
    static MemoryRecords written(RecordBatch batch, int sent, List<DecodedRecord> records) {
        batch.ensureValid();
        if (batch.baseOffset() != 0
                || batch.lastOffset() != sent - 1L
                || (batch.hasProducerId() && batch.baseSequence() < 0)) {
            throw new InvalidRecordException("the header does not fit records=" + sent + ": " + batch);
        }
        if (!records.isEmpty()) {
            return encode(batch, records, batch.lastOffset());
        }
        ByteBuffer bytes = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                RecordBatch.MAGIC_VALUE_V2,
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                0,
                batch.lastOffset(),
                batch.partitionLeaderEpoch(),
                TimestampType.CREATE_TIME,
                RecordBatch.NO_TIMESTAMP,
                false,
                false);
        return MemoryRecords.readableRecords(bytes.flip());
    }

    /** Adds what is left of a fetched batch. */
    void add(RecordBatch batch, List<DecodedRecord> records) {
        if (records.stream().allMatch(DecodedRecord::isUntouched)) {
            batches.add(batch);
            return;
        }
        List<DecodedRecord> kept =
                records.stream().filter(record -> !record.isHidden()).toList();
        if (!kept.isEmpty()) {
            batches.add(encode(batch, kept, kept.get(kept.size() - 1).offset()).firstBatch());
        }
    }

    /** The added batches, in a form that moves the consumer behind {@code last}. */
    MemoryRecords endAt(RecordBatch last, boolean skipsControlBatches) {
        if (batches.isEmpty() && !skipsControlBatches) {
            batches.add(marker(BELOW_EVERY_OFFSET, last).firstBatch());
        }
        if (batches.isEmpty() || batches.get(batches.size() - 1).lastOffset() < last.lastOffset()) {
            batches.add((skipsControlBatches ? marker(last.lastOffset(), last) : empty(last)).firstBatch());
        }
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(RecordBatch::sizeInBytes).reduce(0, Math::addExact));
        batches.forEach(batch -> batch.writeTo(all));
        return MemoryRecords.readableRecords(all.flip());
    }

    private static MemoryRecords marker(long offset, RecordBatch last) {
        return MemoryRecords.withEndTransactionMarker(
                offset,
                0,
                last.partitionLeaderEpoch(),
                NO_REAL_PRODUCER,
                (short) 0,
                new EndTransactionMarker(ControlRecordType.COMMIT, 0));
    }

    private static MemoryRecords empty(RecordBatch last) {
        ByteBuffer bytes = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                RecordBatch.MAGIC_VALUE_V2,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                last.lastOffset(),
                last.lastOffset(),
                last.partitionLeaderEpoch(),
                TimestampType.CREATE_TIME,
                RecordBatch.NO_TIMESTAMP,
                false,
                false);
        return MemoryRecords.readableRecords(bytes.flip());
    }

    private static MemoryRecords encode(RecordBatch batch, List<DecodedRecord> records, long lastOffset) {
        MemoryRecordsBuilder builder = builder(batch);
        try {
            for (DecodedRecord record : records) {
                builder.appendWithOffset(
                        record.offset(),
                        record.timestamp(),
                        withArray(record.rawKey()),
                        withArray(record.rawValue()),
                        record.rawHeaders());
            }
            builder.overrideLastOffset(lastOffset);
            return builder.build();
        } catch (IllegalArgumentException invalid) {
            throw new InvalidRecordException("the batch cannot be changed: " + invalid.getMessage(), invalid);
        } finally {
            builder.closeForRecordAppends();
        }
    }

    private static MemoryRecordsBuilder builder(RecordBatch batch) {
        int capacity = batch.sizeInBytes() + ROOM_BYTES;
        boolean isLogAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        return new MemoryRecordsBuilder(
                new ByteBufferOutputStream(capacity),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.of(batch.compressionType()).build(),
                isLogAppendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                batch.baseOffset(),
                isLogAppendTime ? batch.maxTimestamp() : RecordBatch.NO_TIMESTAMP,
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.isTransactional(),
                false,
                batch.partitionLeaderEpoch(),
                capacity,
                batch.deleteHorizonMs().orElse(RecordBatch.NO_TIMESTAMP));
    }

    /** Kafka's builder writes other buffers one byte at a time. */
    private static @Nullable ByteBuffer withArray(@Nullable ByteBuffer bytes) {
        return bytes == null || bytes.hasArray() ? bytes : ByteBuffer.wrap(Utils.toArray(bytes.duplicate()));
    }
}
