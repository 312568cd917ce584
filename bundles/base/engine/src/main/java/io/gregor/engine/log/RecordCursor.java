package io.gregor.engine.log;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Walks through an uncompressed batch without allocating, for Kafka's {@code LogValidator}, which the build points here. The
 * cursor is the record that it returns, until the next call. It judges nothing: from the first record that it doubts on, Kafka's
 * iterator takes over, and throws Kafka's errors. Owned by the thread that appends.
 */
public final class RecordCursor implements Iterator<Record>, Record {
    /** Stands for a number that is cut off or has more than four bytes. No number of four bytes has this value. */
    private static final int DOUBT = Integer.MIN_VALUE;

    private final DefaultRecordBatch batch;
    private final ByteBuffer bytes;
    private final int count;
    private final int end;
    private final long baseTimestamp;

    private int passed;
    private int start;
    private int position;
    private long timestamp;
    private int keySize;
    private @Nullable Iterator<Record> ofKafka;

    private RecordCursor(DefaultRecordBatch batch, ByteBuffer bytes) {
        this.batch = batch;
        this.bytes = bytes;
        this.count = batch.countOrNull();
        this.position = bytes.position() + DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        this.end = bytes.position() + batch.sizeInBytes();
        this.baseTimestamp = batch.baseTimestamp();
    }

    /**
     * Returns the records of a batch.
     *
     * @param all begins with this batch, if that has the current format; the validator refuses a second one
     */
    public static Iterator<Record> over(MutableRecordBatch batch, MemoryRecords all) {
        return batch instanceof DefaultRecordBatch current
                        && !current.isCompressed()
                        && current.timestampType() == TimestampType.CREATE_TIME
                        && current.countOrNull() > 0
                        && current.sizeInBytes() == all.sizeInBytes()
                ? new RecordCursor(current, all.buffer())
                : batch.iterator();
    }

    @Override
    public boolean hasNext() {
        return passed < count;
    }

    @Override
    public Record next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        passed++;
        return ofKafka == null && passesRecord() && (hasNext() || position == end) ? this : nextOfKafka();
    }

    private Record nextOfKafka() {
        if (ofKafka == null) {
            ofKafka = batch.iterator();
            for (int skipped = 1; skipped < passed; skipped++) {
                ofKafka.next();
            }
        }
        return ofKafka.next();
    }

    /** Moves behind the next record, and returns whether that is surely well formed. */
    private boolean passesRecord() {
        start = position;
        int size = number();
        if (size <= 0 || size > end - position) {
            return false;
        }
        int recordEnd = position + size;
        position++; // the attributes
        int timestampDelta = number();
        int offsetDelta = number();
        timestamp = baseTimestamp + timestampDelta;
        keySize = passField();
        return timestampDelta != DOUBT
                && offsetDelta != DOUBT
                && keySize != DOUBT
                && passField() != DOUBT
                && passesHeaders()
                && position == recordEnd;
    }

    private boolean passesHeaders() {
        int left = number();
        while (left > 0 && passField() >= 0 && passField() != DOUBT) {
            left--;
        }
        return left == 0;
    }

    /** Moves behind a length and its bytes. Returns the length, which is -1 for null. */
    private int passField() {
        int length = number();
        if (length < -1 || length > end - position) {
            return DOUBT;
        }
        position += Math.max(length, 0);
        return length;
    }

    /** Reads a varint. The steps are spelled out, because a loop takes a quarter longer. */
    private int number() {
        int zigzag = nextByte();
        if (zigzag < 0) {
            zigzag = (zigzag & 0x7F) | (nextByte() << 7);
        }
        if (zigzag < 0) {
            zigzag = (zigzag & 0x3FFF) | (nextByte() << 14);
        }
        if (zigzag < 0) {
            zigzag = (zigzag & 0x1FFFFF) | (nextByte() << 21);
        }
        return zigzag < 0 ? DOUBT : (zigzag >>> 1) ^ -(zigzag & 1);
    }

    /** Negative if the number goes on, or if the batch has ended. */
    private int nextByte() {
        return position < end ? bytes.get(position++) : -1;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public boolean hasKey() {
        return keySize >= 0;
    }

    @Override
    public boolean hasMagic(byte magic) {
        return magic >= RecordBatch.MAGIC_VALUE_V2;
    }

    /** For all else, which the validator needs only to describe an error. */
    private Record parsed() {
        return DefaultRecord.readFrom(
                bytes.duplicate().position(start), batch.baseOffset(), baseTimestamp, batch.baseSequence(), null);
    }

    @Override
    public long offset() {
        return parsed().offset();
    }

    @Override
    public int sequence() {
        return parsed().sequence();
    }

    @Override
    public int sizeInBytes() {
        return parsed().sizeInBytes();
    }

    @Override
    public void ensureValid() {
        parsed().ensureValid();
    }

    @Override
    public int keySize() {
        return parsed().keySize();
    }

    @Override
    public ByteBuffer key() {
        return parsed().key();
    }

    @Override
    public int valueSize() {
        return parsed().valueSize();
    }

    @Override
    public boolean hasValue() {
        return parsed().hasValue();
    }

    @Override
    public ByteBuffer value() {
        return parsed().value();
    }

    @Override
    public boolean isCompressed() {
        return parsed().isCompressed();
    }

    @Override
    public boolean hasTimestampType(TimestampType type) {
        return parsed().hasTimestampType(type);
    }

    @Override
    public Header[] headers() {
        return parsed().headers();
    }

    @Override
    public String toString() {
        return parsed().toString();
    }
}
