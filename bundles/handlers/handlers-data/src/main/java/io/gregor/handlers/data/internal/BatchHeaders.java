package io.gregor.handlers.data.internal;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads record batch headers in place, without creating batch objects. Immutable. */
public final class BatchHeaders {
    private static final int LENGTH_OFFSET = 8;
    private static final int LENGTH_END = 12;
    private static final int MAGIC_OFFSET = 16;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int ATTRIBUTES_END = 23;
    private static final int TRANSACTIONAL_BIT = 0x10;
    private static final int CODEC_BITS = 0x07;

    private BatchHeaders() {}

    /** Throws CorruptRecordException for a batch length that would overflow in Kafka's reader of batches. */
    public static void checkLengths(MemoryRecords records) {
        ByteBuffer bytes = records.buffer();
        long position = bytes.position();
        while (bytes.limit() - position >= LENGTH_END) {
            int length = bytes.getInt((int) position + LENGTH_OFFSET);
            if (length > Integer.MAX_VALUE - LENGTH_END) {
                throw new CorruptRecordException("batch is longer than any request: length=" + length);
            }
            position += LENGTH_END + Integer.toUnsignedLong(length);
        }
    }

    /** Applies {@link SnappyLengths} to the only batch of records that {@code validateRecords} has accepted. */
    public static void checkSnappy(MemoryRecords records) {
        ByteBuffer bytes = records.buffer();
        int start = bytes.position();
        if ((bytes.getShort(start + ATTRIBUTES_OFFSET) & CODEC_BITS) == CompressionType.SNAPPY.id) {
            SnappyLengths.check(bytes.slice(start, LENGTH_END + bytes.getInt(start + LENGTH_OFFSET)));
        }
    }

    /** Whether the first batch has no codec. Validation refuses a second batch. */
    static boolean isUncompressed(BaseRecords records) {
        if (!(records instanceof MemoryRecords batches) || batches.sizeInBytes() < ATTRIBUTES_END) {
            return false;
        }
        ByteBuffer bytes = batches.buffer();
        return (bytes.getShort(bytes.position() + ATTRIBUTES_OFFSET) & CODEC_BITS) == CompressionType.NONE.id;
    }

    /** Whether any batch is transactional. The search stops at malformed bytes; validation refuses them later. */
    public static boolean anyTransactional(BaseRecords records) {
        if (!(records instanceof MemoryRecords batches)) {
            return false;
        }
        ByteBuffer bytes = batches.buffer();
        int position = bytes.position();
        while (bytes.limit() - position >= ATTRIBUTES_END) {
            if (bytes.get(position + MAGIC_OFFSET) >= RecordBatch.MAGIC_VALUE_V2
                    && (bytes.getShort(position + ATTRIBUTES_OFFSET) & TRANSACTIONAL_BIT) != 0) {
                return true;
            }
            int length = bytes.getInt(position + LENGTH_OFFSET);
            if (length < ATTRIBUTES_END - LENGTH_END || length > bytes.limit() - position - LENGTH_END) {
                return false;
            }
            position += LENGTH_END + length;
        }
        return false;
    }
}
