package io.gregor.dispatch.internal.batch;

import io.gregor.internal.dispatch.RecordFilters.GapEnd;
import io.gregor.shared.fetch.AbortedBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes as much of a partition's stored batches as the limits allow, and makes of it what the consumer gets. That has
 * no record which the filters have not seen. A batch that exceeds the limits alone is read in parts. The methods throw
 * the {@link ApiException} for the client. Handed from thread to thread with the request.
 */
public final class FetchedBatches {
    /** Each part unpacks its batch from the beginning, so one fetch takes no more of them. */
    private static final int MAX_PARTS = 32;

    private final Records stored;
    private final long fromOffset;
    private final Limits limits;
    private final List<Taken> taken = new ArrayList<>();
    private MemoryRecords copy = MemoryRecords.EMPTY;
    private DecodedBatches decoded;
    private int startPosition;
    private long recordBytes;
    private long heapBytes;
    private int parts = 1;
    private @Nullable Stop stop;

    /**
     * A read ends with the record that reaches one of the first two.
     *
     * @param recordBytes the size of the unpacked records
     * @param heapBytes the same with their objects
     * @param oneRecordBytes a compressed record that is larger when unpacked counts as unreadable
     */
    public record Limits(long recordBytes, long heapBytes, int oneRecordBytes) {}

    /** The record that a filter does not let the consumer pass. The consumer gets an error there, or else waits until a time. */
    public record Stop(
            long offset,
            @Nullable ApiException error,
            @Nullable Instant until) {}

    /** The batches for the consumer, and where the read has ended if that is behind them. */
    public record Result(Records records, @Nullable GapEnd gapEnd) {
        /** The consumer gets nothing, and stays where it is. */
        public static final Result NOTHING = new Result(MemoryRecords.EMPTY, null);
    }

    /** What the read has of one batch. */
    private static final class Taken {
        final RecordBatch batch;
        final boolean isAborted;
        final List<DecodedRecord> records = new ArrayList<>();

        /** How many records before these have passed the filters unchanged, in earlier parts. */
        int passed;

        boolean lacksHead;
        boolean lacksTail;

        Taken(RecordBatch batch, boolean isAborted) {
            this.batch = batch;
            this.isAborted = isAborted;
        }

        boolean isWhole() {
            return !isAborted && !lacksHead && !lacksTail;
        }

        long lastOffset() {
            return lacksTail ? records.get(records.size() - 1).offset() : batch.lastOffset();
        }

        /** An earlier part always ends at or after the consumer's offset. */
        boolean hasRecordFrom(long offset) {
            return passed > 0 || records.stream().anyMatch(record -> record.offset() >= offset);
        }

        /** Leaves out a batch that has nothing for the consumer. For each such batch, sarama skips an offset. */
        void addTo(List<SentBatch> sent, long fromOffset) {
            List<DecodedRecord> kept = new ArrayList<>(records.size());
            boolean isUntouched = isWhole();
            for (DecodedRecord record : records) {
                isUntouched &= record.isUntouched();
                if (!record.isHidden()) {
                    kept.add(record);
                }
            }
            boolean hasRecord = passed > 0
                    || (!kept.isEmpty() && kept.get(kept.size() - 1).offset() >= fromOffset)
                    || (batch.isControlBatch() && !isEmpty(batch));
            if (hasRecord && isUntouched) {
                sent.add(new SentBatch.Encoded(batch));
            } else if (hasRecord) {
                sent.add(SentBatch.of(batch, passed, kept));
            }
        }
    }

    /** Decodes the first part. Aborted batches are left out, because no filter sees them. */
    public FetchedBatches(Records stored, List<AbortedTransaction> aborted, long fromOffset, Limits limits) {
        this(stored, fromOffset, limits);
        load();
        decode(new AbortedBatches(aborted));
    }

    private FetchedBatches(Records stored, long fromOffset, Limits limits) {
        this.stored = stored;
        this.fromOffset = fromOffset;
        this.limits = limits;
        this.decoded = DecodedBatches.fetched(fromOffset);
    }

    /** Only the consumer's next batch, as it is stored and without its records. For one that cannot be decoded. */
    public static FetchedBatches unread(Records stored, long fromOffset) {
        FetchedBatches unread = new FetchedBatches(stored, fromOffset, new Limits(0, 0, 0));
        for (RecordBatch batch : stored.batches()) {
            if (batch.lastOffset() >= fromOffset) {
                unread.taken.add(new Taken(batch, false));
                unread.decoded.add(batch, List.of());
                return unread;
            }
            unread.startPosition += batch.sizeInBytes();
        }
        throw new CorruptRecordException("no batch has offset=" + fromOffset);
    }

    private static boolean isEmpty(RecordBatch batch) {
        return Objects.equals(batch.countOrNull(), 0);
    }

    private void load() {
        try {
            long wantedBytes = Math.max(locate(), Math.min(limits.recordBytes(), limits.heapBytes()));
            int bytes = (int) Math.min(wantedBytes, stored.sizeInBytes() - startPosition);
            if (stored instanceof FileRecords file) {
                ByteBuffer buffer = ByteBuffer.allocate(bytes);
                file.readInto(buffer, startPosition);
                copy = MemoryRecords.readableRecords(buffer);
            } else {
                copy = ((MemoryRecords) stored).slice(startPosition, bytes);
            }
        } catch (ApiException damaged) {
            throw damaged;
        } catch (IOException | KafkaException closedOrFailed) {
            throw new KafkaStorageException("records could not be read for a filter", closedOrFailed);
        }
    }

    /** Finds the consumer's next batch, which a read reaches whatever its limits, and returns its size. */
    private int locate() {
        for (RecordBatch batch : stored.batches()) {
            if (batch.lastOffset() >= fromOffset) {
                return batch.sizeInBytes();
            }
            startPosition += batch.sizeInBytes();
        }
        return 0;
    }

    private void decode(AbortedBatches aborted) {
        try (BufferSupplier buffers = BufferSupplier.create()) {
            for (RecordBatch batch : copy.batches()) {
                boolean isNeeded = taken.isEmpty();
                if (!isNeeded && isFull()) {
                    return;
                }
                Taken next = new Taken(batch, aborted.isAborted(batch));
                if (!next.isAborted && !batch.isControlBatch() && !isEmpty(batch)) {
                    batch.ensureValid();
                    decodeRecords(next, buffers);
                }
                if (isNeeded || !next.lacksTail) {
                    heapBytes += DecodedBatches.OBJECT_BYTES;
                    taken.add(next);
                    decoded.add(batch, next.records);
                }
                if (next.lacksTail) {
                    return;
                }
            }
        } catch (RuntimeException fault) {
            // A consumer gets the batches before it, and its next fetch shows the leader where the damage is.
            if (taken.isEmpty()) {
                throw DecodedBatches.unreadable(copy, fault);
            }
        }
    }

    /** Keeps the records before the consumer's offset while they fit, because only a whole batch needs no copy. */
    private void decodeRecords(Taken into, BufferSupplier buffers) {
        try (CloseableIterator<Record> each = into.batch.streamingIterator(buffers, limits.oneRecordBytes())) {
            for (int i = 0; i < into.passed; i++) {
                each.next();
            }
            while (each.hasNext() && !into.lacksTail) {
                Record record = each.next();
                if (!into.lacksHead || record.offset() >= fromOffset) {
                    take(record, into, each.hasNext());
                }
            }
        }
    }

    private void take(Record record, Taken into, boolean hasMore) {
        into.records.add(new DecodedRecord(decoded, record, record.offset()));
        count(record, 1);
        if (hasMore && isFull() && into.records.get(0).offset() < fromOffset) {
            into.lacksHead = true;
            into.records.stream().filter(one -> one.offset() < fromOffset).forEach(one -> count(one.original(), -1));
            into.records.removeIf(one -> one.offset() < fromOffset);
        }
        into.lacksTail = hasMore && isFull() && record.offset() >= fromOffset;
    }

    private void count(Record record, long sign) {
        recordBytes += sign * record.sizeInBytes();
        heapBytes += sign * DecodedBatches.heapBytesOf(record);
    }

    /** A later part is unlikely to be copied, so only the heap limits it. */
    private boolean isFull() {
        return heapBytes >= limits.heapBytes() || (parts == 1 && recordBytes >= limits.recordBytes());
    }

    private Taken last() {
        return taken.get(taken.size() - 1);
    }

    /** The records of the present part, for the filters. */
    public DecodedBatches decoded() {
        return decoded;
    }

    /** Ends the read before a record of the present part. Returns whether the consumer has reached that record, and so gets nothing. */
    public boolean stopAt(Stop at) {
        stop = at;
        decoded.endBefore(at.offset());
        taken.removeIf(one -> one.batch.baseOffset() > at.offset());
        Taken cut = last();
        cut.records.removeIf(record -> record.offset() >= at.offset());
        cut.lacksTail = true;
        if (cut.passed == 0 && cut.records.isEmpty()) {
            taken.remove(cut);
        }
        return taken.stream().noneMatch(one -> one.hasRecordFrom(fromOffset));
    }

    /** Goes on to the next part of a large batch, if that batch may still leave as it is stored. */
    public boolean nextPart() {
        if (stop != null
                || taken.isEmpty()
                || !last().lacksTail
                || last().lacksHead
                || decoded.isChanged()
                || parts == MAX_PARTS) {
            return false;
        }
        Taken large = last();
        large.passed += large.records.size();
        large.records.clear();
        large.lacksTail = false;
        decoded = DecodedBatches.fetched(fromOffset);
        heapBytes = 0;
        parts++;
        try {
            decodeRecords(large, BufferSupplier.NO_CACHING);
        } catch (RuntimeException fault) {
            throw DecodedBatches.unreadable(copy, fault);
        }
        decoded.add(large.batch, large.records);
        return true;
    }

    /** An estimate of the heap that the present part takes. */
    public long heapBytes() {
        return heapBytes + copy.sizeInBytes();
    }

    /** Whether {@link #result} is a slice of the stored batches, which takes no heap of its own. */
    public boolean isAsStored() {
        return !decoded.isChanged() && taken.stream().allMatch(Taken::isWhole);
    }

    /** The batches with all committed changes. */
    public Result result() {
        if (isAsStored()) {
            int bytes = taken.stream().mapToInt(one -> one.batch.sizeInBytes()).sum();
            return new Result(bytes == stored.sizeInBytes() ? stored : stored.slice(startPosition, bytes), null);
        }
        List<SentBatch> sent = new ArrayList<>();
        taken.forEach(one -> one.addTo(sent, fromOffset));
        ByteBuffer all = ByteBuffer.allocate(
                sent.stream().mapToInt(SentBatch::sizeInBytes).reduce(0, Math::addExact));
        sent.forEach(batch -> batch.writeTo(all));
        long lastOffset = stop == null ? last().lastOffset() : stop.offset() - 1;
        boolean endsInGap = sent.isEmpty() || sent.get(sent.size() - 1).lastOffset() < lastOffset;
        return new Result(
                MemoryRecords.readableRecords(all.flip()),
                endsInGap ? new GapEnd(lastOffset, last().batch.partitionLeaderEpoch()) : null);
    }
}
