package io.gregor.handlers.data.internal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Tells from its headers how many bytes a batch can decompress to, at most. It counts the blocks of the frame, whose size
 * the decoders limit, and believes no announced content size. Immutable.
 */
final class UnpackedSize {
    /** For gzip and Snappy, and for anything but one whole frame. */
    static final long UNKNOWN = Integer.MAX_VALUE;

    private static final int CODEC_OFFSET = 22;
    private static final int CODEC_BITS = 0x07;
    private static final int CHECKSUM_BYTES = 4;

    private static final int LZ4_MAGIC = 0x184D2204;
    private static final int LZ4_HAS_BLOCK_CHECKSUMS = 0x10;
    private static final int LZ4_HAS_CONTENT_SIZE = 0x08;

    /** RFC 8878, section 3.1.1. */
    private static final int ZSTD_MAGIC = 0xFD2FB528;

    private static final int ZSTD_IS_SINGLE_SEGMENT = 0x20;
    private static final int ZSTD_HAS_DICTIONARY = 0x03;
    private static final int ZSTD_RUN_BLOCK = 1;
    private static final int ZSTD_BLOCK_BYTES = 128 * 1024;

    /** The same flag in both formats. */
    private static final int HAS_CONTENT_CHECKSUM = 0x04;

    private UnpackedSize() {}

    /** Validation refuses a second batch before it decompresses the first. */
    static long atMost(BaseRecords records) {
        if (!(records instanceof MemoryRecords batch)
                || batch.sizeInBytes() < DefaultRecordBatch.RECORD_BATCH_OVERHEAD) {
            return UNKNOWN;
        }
        ByteBuffer bytes = batch.buffer().order(ByteOrder.LITTLE_ENDIAN);
        try {
            CompressionType codec = CompressionType.forId(bytes.get(bytes.position() + CODEC_OFFSET) & CODEC_BITS);
            skip(bytes, DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
            return switch (codec) {
                case NONE -> bytes.remaining();
                case LZ4 -> bytes.getInt() == LZ4_MAGIC ? ofLz4(bytes) : UNKNOWN;
                case ZSTD -> bytes.getInt() == ZSTD_MAGIC ? ofZstd(bytes) : UNKNOWN;
                case GZIP, SNAPPY -> UNKNOWN;
            };
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return UNKNOWN;
        }
    }

    /** The decoder takes a buffer for one block even if there is none. */
    private static long ofLz4(ByteBuffer frame) {
        int flags = frame.get();
        int blockBytes = 256 << (2 * ((frame.get() >> 4) & 7));
        skip(frame, ((flags & LZ4_HAS_CONTENT_SIZE) == 0 ? 0 : Long.BYTES) + 1);
        long total = 0;
        for (int header = frame.getInt(); header != 0 && total < UNKNOWN; header = frame.getInt()) {
            skip(frame, header & Integer.MAX_VALUE);
            skip(frame, (flags & LZ4_HAS_BLOCK_CHECKSUMS) == 0 ? 0 : CHECKSUM_BYTES);
            total += blockBytes;
        }
        return isAtEnd(frame, flags) ? Math.max(total, blockBytes) : UNKNOWN;
    }

    private static long ofZstd(ByteBuffer frame) {
        int flags = Byte.toUnsignedInt(frame.get());
        if ((flags & ZSTD_HAS_DICTIONARY) != 0) {
            return UNKNOWN;
        }
        int contentSizeBytes = 1 << (flags >> 6);
        boolean hasWindowAndSize = (flags & ZSTD_IS_SINGLE_SEGMENT) == 0 && contentSizeBytes > 1;
        skip(frame, hasWindowAndSize ? 1 + contentSizeBytes : contentSizeBytes);
        long total = 0;
        for (boolean isLast = false; !isLast && total < UNKNOWN; ) {
            int header = Short.toUnsignedInt(frame.getShort()) | (Byte.toUnsignedInt(frame.get()) << Short.SIZE);
            int size = header >> 3;
            isLast = (header & 1) != 0;
            skip(frame, ((header >> 1) & 3) == ZSTD_RUN_BLOCK ? 1 : size);
            total += size == 0 && isLast ? 0 : Math.max(size, ZSTD_BLOCK_BYTES);
        }
        return isAtEnd(frame, flags) ? total : UNKNOWN;
    }

    private static boolean isAtEnd(ByteBuffer frame, int flags) {
        return frame.remaining() == ((flags & HAS_CONTENT_CHECKSUM) == 0 ? 0 : CHECKSUM_BYTES);
    }

    private static void skip(ByteBuffer bytes, int count) {
        bytes.position(bytes.position() + count);
    }
}
