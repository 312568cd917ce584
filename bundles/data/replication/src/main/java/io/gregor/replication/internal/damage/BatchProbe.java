package io.gregor.replication.internal.damage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a whole batch begins at a position of a segment. It trusts no byte: a damaged length allocates nothing.
 * Owned by the healer thread.
 */
final class BatchProbe {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int MAX_TIMESTAMP = 35;
    private static final int MIN_LEGACY_BYTES = 26;

    private final PinnedSegment pinned;
    private final int maxEpoch;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private int bufferPosition;
    private String fault = "";

    /** A whole batch. One of the formats before version 2 has only its last offset, and -1 for epoch and timestamp. */
    record Batch(int position, int endPosition, long baseOffset, long lastOffset, int epoch, long maxTimestampMs) {}

    BatchProbe(PinnedSegment pinned) {
        this.pinned = pinned;
        int known = Math.max(
                pinned.log().latestEpoch().orElse(-1),
                pinned.partition().leadership().leaderEpoch());
        this.maxEpoch = known < 0 ? Integer.MAX_VALUE : known;
    }

    /** Why the last call has found no batch. */
    String fault() {
        return fault;
    }

    /** Where the length at this position says that the batch ends; -1 if that is not within the segment. */
    int declaredEnd(int position) throws IOException {
        if (pinned.bytes() - position < MIN_LEGACY_BYTES) {
            return -1;
        }
        long bytes = (long) Records.LOG_OVERHEAD + buffer.getInt(load(position) + Records.SIZE_OFFSET);
        return bytes < MIN_LEGACY_BYTES || bytes > pinned.bytes() - position ? -1 : position + (int) bytes;
    }

    @Nullable
    Batch at(int position) throws IOException {
        int end = declaredEnd(position);
        if (end < 0) {
            return none("the batch's length is impossible");
        }
        int at = load(position);
        byte magic = buffer.get(at + Records.MAGIC_OFFSET);
        boolean isLegacy = magic == RecordBatch.MAGIC_VALUE_V0 || magic == RecordBatch.MAGIC_VALUE_V1;
        if (!isLegacy
                && (magic != RecordBatch.MAGIC_VALUE_V2 || end - position < DefaultRecordBatch.RECORD_BATCH_OVERHEAD)) {
            return none("the batch's format is unknown");
        }
        long base = buffer.getLong(at);
        Batch batch = isLegacy
                ? new Batch(position, end, base, base, -1, -1)
                : new Batch(
                        position,
                        end,
                        base,
                        base + buffer.getInt(at + LAST_OFFSET_DELTA),
                        buffer.getInt(at + Records.LOG_OVERHEAD),
                        buffer.getLong(at + MAX_TIMESTAMP));
        if (base < 0 || batch.lastOffset() < pinned.baseOffset() || batch.lastOffset() >= pinned.endOffset()) {
            return none("the batch's offsets are outside the segment");
        }
        if (batch.epoch() < -1 || batch.epoch() > maxEpoch) {
            return none("the batch's leader epoch has never existed");
        }
        int crcAt = isLegacy ? Records.LOG_OVERHEAD : DefaultRecordBatch.CRC_OFFSET;
        int stored = buffer.getInt(at + crcAt);
        return stored == crc(isLegacy ? new CRC32() : new CRC32C(), position + crcAt + Integer.BYTES, end)
                ? batch
                : none("the batch's CRC is wrong");
    }

    private @Nullable Batch none(String why) {
        fault = why;
        return null;
    }

    private int crc(Checksum sum, int from, int to) throws IOException {
        for (int position = from; position < to; ) {
            int at = load(position);
            int bytes = Math.min(to - position, buffer.limit() - at);
            sum.update(buffer.array(), at, bytes);
            position += bytes;
        }
        return (int) sum.getValue();
    }

    /** Has a batch header's worth of bytes from this position on in the buffer, and returns their index there. */
    private int load(int position) throws IOException {
        int wanted = Math.min(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, pinned.bytes() - position);
        if (position < bufferPosition || position - bufferPosition + wanted > buffer.limit()) {
            buffer.clear().limit(Math.min(BUFFER_BYTES, pinned.bytes() - position));
            Utils.readFullyOrFail(pinned.segment().log().channel(), buffer, position, "batches");
            bufferPosition = position;
        }
        return position - bufferPosition;
    }
}
