package io.gregor.api.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Edits the records in the batches of a Produce request or a Fetch response. The number of records never changes. A
 * batch without a changed record is kept byte for byte. Immutable.
 *
 * @deprecated implement {@link RecordFilter}, for which the node decodes and rewrites the batches
 */
@Deprecated
public final class EditedRecords {
    /** The default limit on the decompressed size of one batch: 64 MiB. */
    public static final int DEFAULT_LIMIT_BYTES = 64 * 1024 * 1024;

    private EditedRecords() {}

    /**
     * Calls {@link #edit(BaseRecords, RecordEdit, int)} with {@link #DEFAULT_LIMIT_BYTES}.
     *
     * @param records the records of a Produce request or a Fetch response, not null
     * @param edit called for each record
     * @return the same object if no record was changed
     */
    public static BaseRecords edit(BaseRecords records, RecordEdit edit) {
        return edit(records, edit, DEFAULT_LIMIT_BYTES);
    }

    /**
     * Passes each record to {@code edit}, and rewrites the batches in which a record changed.
     *
     * <p>A rewritten batch keeps its codec (at the default level), offsets, timestamps, producer id and epoch, sequence
     * numbers, leader epoch and transactional flag. Control batches are kept and not passed to {@code edit}. Checksums
     * are verified first, so a corrupt batch never gets a valid one. A Fetch response may end in a partial batch, which
     * is dropped if an earlier batch changed.
     *
     * <p>Any thread may call it. Blocks while it decompresses, compresses and reads file records. Apart from the
     * rewritten batches, it keeps one record in memory at a time.
     *
     * <p>If it throws one of Kafka's exceptions for a Produce request, refuse the request with the corresponding error.
     *
     * @param records the records of a Produce request or a Fetch response, not null
     * @param edit called for each record; its exceptions propagate
     * @param limitBytes the limit on the decompressed size of one compressed batch, 1 or more
     * @return the same object if no record was changed; else new records in memory
     * @throws org.apache.kafka.common.errors.CorruptRecordException if a batch cannot be read
     * @throws org.apache.kafka.common.InvalidRecordException if a batch is readable but invalid, or a single record
     *     exceeds {@code limitBytes}
     * @throws org.apache.kafka.common.errors.RecordTooLargeException if a decompressed batch exceeds
     *     {@code limitBytes}; on this error a producer sends smaller batches
     * @throws org.apache.kafka.common.errors.UnsupportedForMessageFormatException if a batch is older than Kafka 0.11
     *     (magic 0 or 1), which only a Fetch response may have
     * @throws IllegalArgumentException if {@code records} is not an instance of {@code Records}, or the limit is not
     *     positive
     * @see <a href="https://kafka.apache.org/documentation/#recordbatch">Kafka documentation, Record Batch</a>
     */
    public static BaseRecords edit(BaseRecords records, RecordEdit edit, int limitBytes) {
        if (!(records instanceof Records all)) {
            throw new IllegalArgumentException("records cannot be read batch by batch: class="
                    + records.getClass().getName());
        }
        if (limitBytes < 1) {
            throw new IllegalArgumentException("limitBytes=" + limitBytes + " must be >= 1");
        }
        List<Part> parts = new ArrayList<>();
        boolean isChanged = false;
        try (BufferSupplier buffers = BufferSupplier.create()) {
            for (Iterator<? extends RecordBatch> batches = all.batchIterator(); hasNext(batches); ) {
                RecordBatch batch = batches.next();
                ByteBuffer rewritten = new BatchEdit(batch, edit, limitBytes, buffers).rewritten();
                parts.add(new Part(batch, rewritten));
                isChanged |= rewritten != null;
            }
        }
        return isChanged ? joined(parts) : records;
    }

    /** Kafka's iterator overflows on a length near {@link Integer#MAX_VALUE}. */
    private static boolean hasNext(Iterator<? extends RecordBatch> batches) {
        try {
            return batches.hasNext();
        } catch (IllegalArgumentException overflow) {
            throw new CorruptRecordException("batch cannot be read: its length is out of range", overflow);
        }
    }

    private static MemoryRecords joined(List<Part> parts) {
        ByteBuffer only = parts.get(0).rewritten();
        if (parts.size() == 1 && only != null) {
            return MemoryRecords.readableRecords(only);
        }
        ByteBuffer all =
                ByteBuffer.allocate(parts.stream().mapToInt(Part::sizeInBytes).reduce(0, Math::addExact));
        for (Part part : parts) {
            ByteBuffer rewritten = part.rewritten();
            if (rewritten == null) {
                part.batch().writeTo(all);
            } else {
                all.put(rewritten);
            }
        }
        return MemoryRecords.readableRecords(all.flip());
    }

    /** A batch and its replacement, which is null if the batch is unchanged. */
    private record Part(RecordBatch batch, @Nullable ByteBuffer rewritten) {
        int sizeInBytes() {
            return rewritten == null ? batch.sizeInBytes() : rewritten.remaining();
        }
    }
}
