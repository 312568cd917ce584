package io.gregor.handlers.data.internal;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;

/**
 * Checks the lengths in a Snappy batch. The library allocates what they announce, up to 2 GiB, or throws an Error.
 * {@code api} has a copy, because sharing it would make it part of the API for plugins. Immutable.
 */
final class SnappyLengths {
    /** Begins a stream of chunks, as Java clients write it. librdkafka writes one bare block. */
    private static final long MAGIC = 0x82534e4150505900L;

    private static final int HEADER_BYTES = 16;
    private static final int VARINT_BYTES = 5;

    /** The densest element of the format makes 64 bytes of 3. */
    private static final int MAX_RATIO = 22;

    private SnappyLengths() {}

    /** Throws a CorruptRecordException if the batch between 0 and the limit announces more than it can hold. */
    static void check(ByteBuffer batch) {
        int at = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
        if (!isHeader(batch, at)) {
            checkBlock(batch, at, batch.limit() - at);
            return;
        }
        while (batch.limit() - at >= Integer.BYTES) {
            if (isHeader(batch, at)) {
                at += HEADER_BYTES;
            } else {
                int sizeBytes = batch.getInt(at);
                checkBlock(batch, at + Integer.BYTES, sizeBytes);
                at += Integer.BYTES + sizeBytes;
            }
        }
    }

    private static boolean isHeader(ByteBuffer batch, int at) {
        return batch.limit() - at >= HEADER_BYTES && batch.getLong(at) == MAGIC;
    }

    private static void checkBlock(ByteBuffer batch, int at, int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > batch.limit() - at) {
            throw new CorruptRecordException("snappy block does not fit into its batch: sizeBytes=" + sizeBytes);
        }
        long announced = 0;
        for (int i = 0; i < Math.min(sizeBytes, VARINT_BYTES); i++) {
            byte next = batch.get(at + i);
            announced |= (next & 0x7fL) << (7 * i);
            if (next >= 0) {
                break;
            }
        }
        if (announced > (long) MAX_RATIO * sizeBytes) {
            throw new CorruptRecordException("snappy block announces more than it can hold: sizeBytes=" + sizeBytes
                    + " announcedBytes=" + announced);
        }
    }
}
