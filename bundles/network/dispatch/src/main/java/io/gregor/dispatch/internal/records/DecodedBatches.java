package io.gregor.dispatch.internal.records;

import io.gregor.api.records.FilteredRecord;
import io.gregor.shared.fetch.AbortedBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/**
 * The records of one partition, decoded once for all filters. That happens before the first call, so a batch that is
 * damaged or too large is not a filter's fault. Handed from thread to thread with the request.
 */
public final class DecodedBatches {
    /** The most heap that the records of one batch may take. */
    static final int BATCH_LIMIT_BYTES = 64 * 1024 * 1024;

    /** About what the objects of a record take beside its bytes, and those of a header. */
    private static final int OBJECT_BYTES = 200;

    private final boolean isWrite;
    private final List<Batch> batches = new ArrayList<>();
    private final List<DecodedRecord> visible = new ArrayList<>();
    private MemoryRecords source;
    private long heapBytes;
    private boolean isTouched;
    private boolean isChanged;

    private record Batch(RecordBatch header, List<DecodedRecord> records, boolean isLeftOut) {}

    private DecodedBatches(MemoryRecords source, boolean isWrite) {
        this.source = source;
        this.isWrite = isWrite;
    }

    /** Decodes the only batch of a producer. Throws the {@link ApiException} for the client. */
    public static DecodedBatches written(Records records) {
        return new DecodedBatches(inMemory(records), true).decode(List.of(), Long.MAX_VALUE);
    }

    /**
     * Decodes whole batches until they take {@code enoughBytes} of heap. Aborted batches are left out, because kafkajs
     * recognizes an aborted transaction only if it sees the first record, and so are empty ones.
     * Throws the {@link ApiException} for the client.
     */
    public static DecodedBatches fetched(Records records, List<AbortedTransaction> aborted, long enoughBytes) {
        return new DecodedBatches(inMemory(records), false).decode(aborted, enoughBytes);
    }

    private static MemoryRecords inMemory(Records records) {
        if (!(records instanceof FileRecords file)) {
            return (MemoryRecords) records;
        }
        try {
            ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
            file.readInto(bytes, 0);
            return MemoryRecords.readableRecords(bytes);
        } catch (IOException closedOrFailed) {
            throw new KafkaStorageException("records could not be read for a filter", closedOrFailed);
        }
    }

    private DecodedBatches decode(List<AbortedTransaction> aborted, long enoughBytes) {
        AbortedBatches skipped = new AbortedBatches(aborted);
        try (BufferSupplier buffers = BufferSupplier.create()) {
            for (RecordBatch batch : source.batches()) {
                boolean isLeftOut = skipped.isAborted(batch) || (!isWrite && Objects.equals(batch.countOrNull(), 0));
                List<DecodedRecord> records = isLeftOut || batch.isControlBatch() ? List.of() : decode(batch, buffers);
                batches.add(new Batch(batch, records, isLeftOut));
                visible.addAll(records);
                isChanged |= isLeftOut;
                if (heapBytes >= enoughBytes) {
                    break;
                }
            }
        } catch (RuntimeException unreadable) {
            // A consumer gets the batches before it, and its next fetch shows the leader where the damage is.
            if (isWrite || batches.isEmpty()) {
                throw unreadable instanceof ApiException known
                        ? known
                        : new CorruptRecordException(
                                "a batch cannot be read: sizeBytes=" + source.sizeInBytes(), unreadable);
            }
        }
        return this;
    }

    private List<DecodedRecord> decode(RecordBatch batch, BufferSupplier buffers) {
        if (!isWrite || batch.isCompressed()) {
            batch.ensureValid(); // the log checks an uncompressed batch that passes, for which this would cost most
        }
        long limit = heapBytes + BATCH_LIMIT_BYTES;
        List<DecodedRecord> records = new ArrayList<>();
        try (CloseableIterator<Record> each = batch.streamingIterator(buffers, BATCH_LIMIT_BYTES)) {
            while (each.hasNext()) {
                Record record = each.next();
                heapBytes += record.sizeInBytes() + OBJECT_BYTES * (1L + record.headers().length);
                if (heapBytes > limit) {
                    throw new RecordTooLargeException("the batch is too large for a filter: limitBytes="
                            + BATCH_LIMIT_BYTES + " when decompressed; send smaller batches");
                }
                records.add(new DecodedRecord(this, record, isWrite ? records.size() : record.offset()));
            }
        }
        return records;
    }

    /** Lets go of a producer's batch in favour of a copy. The records stay the same objects, with their changes. */
    public void moveTo(MemoryRecords copy) {
        source = copy;
        Batch moved = new Batch(copy.firstBatch(), batches.get(0).records(), false);
        batches.set(0, moved);
        Iterator<Record> copied = moved.header().iterator();
        moved.records().forEach(record -> record.moveTo(copied.next()));
    }

    /** The records that no filter has hidden so far. */
    public List<FilteredRecord> visible() {
        return Collections.unmodifiableList(visible);
    }

    /** Checks a record that a filter passes back. */
    public DecodedRecord own(FilteredRecord record) {
        if (record instanceof DecodedRecord decoded && decoded.isOf(this)) {
            return decoded;
        }
        throw new IllegalArgumentException("the record is not one of this call: offset=" + record.offset());
    }

    /** The header of a producer's batch. */
    public RecordBatch firstBatch() {
        return batches.get(0).header();
    }

    /** Whether a filter has dropped records of a producer's batch. */
    public boolean hasGaps() {
        return isWrite && visible.size() < batches.get(0).records().size();
    }

    /** An estimate of the heap that the records take. */
    public long heapBytes() {
        return heapBytes;
    }

    void touch() {
        isTouched = true;
    }

    /** Keeps the changes of the filter that has just returned. */
    public void commit() {
        if (isTouched) {
            visible.forEach(DecodedRecord::commit);
            visible.removeIf(DecodedRecord::isHidden);
            isChanged = true;
            isTouched = false;
        }
    }

    /** Discards the changes since the last commit. */
    public void rollBack() {
        visible.forEach(DecodedRecord::rollBack);
        isTouched = false;
    }

    /**
     * The batches with all committed changes. They have no byte that was not decoded, such as a partial last batch.
     * Throws the {@link ApiException} for the client.
     *
     * @param skipsControlBatches whether the consumer can be trusted with a control batch
     */
    public MemoryRecords encode(boolean skipsControlBatches) {
        if (isWrite) {
            return isChanged
                    ? BatchWriter.written(firstBatch(), batches.get(0).records().size(), visible)
                    : source;
        }
        if (!isChanged) {
            int bytes = batches.stream()
                    .mapToInt(batch -> batch.header().sizeInBytes())
                    .sum();
            return MemoryRecords.readableRecords(source.buffer().slice().limit(bytes));
        }
        BatchWriter writer = new BatchWriter();
        batches.stream()
                .filter(batch -> !batch.isLeftOut())
                .forEach(batch -> writer.add(batch.header(), batch.records()));
        return writer.endAt(batches.get(batches.size() - 1).header(), skipsControlBatches);
    }
}
