package io.gregor.api.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Builds record batches for tests. */
final class TestBatches {
    private TestBatches() {}

    static MemoryRecords batch(CompressionType codec, long baseOffset, String... values) {
        return MemoryRecords.withRecords(baseOffset, Compression.of(codec).build(), 5, simple(values));
    }

    static SimpleRecord[] simple(String... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) {
            Header[] headers = {new RecordHeader("n", new byte[] {(byte) i})};
            records[i] = new SimpleRecord(1_000 + i, bytes("k" + i), bytes(values[i]), headers);
        }
        return records;
    }

    static MemoryRecordsBuilder builder(long baseOffset, long deleteHorizonMs) {
        return new MemoryRecordsBuilder(
                new ByteBufferOutputStream(512),
                RecordBatch.CURRENT_MAGIC_VALUE,
                Compression.zstd().build(),
                TimestampType.CREATE_TIME,
                baseOffset,
                RecordBatch.NO_TIMESTAMP,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                false,
                false,
                5,
                512,
                deleteHorizonMs);
    }

    /** A compressed batch whose only record claims the given size. */
    static MemoryRecords claimingRecordSize(int bytes) throws IOException {
        ByteBufferOutputStream body = new ByteBufferOutputStream(64);
        try (var compressed = new DataOutputStream(Compression.gzip().build().wrapForOutput(body, (byte) 2))) {
            ByteUtils.writeVarint(bytes, compressed);
            compressed.writeLong(0);
        }
        ByteBuffer frame = copy(batch(CompressionType.GZIP, 0, "one").buffer());
        int header = 61;
        ByteBuffer whole = ByteBuffer.allocate(header + body.position());
        whole.put(frame.slice(0, header)).put(body.buffer().flip()).flip();
        whole.putInt(8, whole.limit() - 12);
        whole.putInt(17, crc(whole));
        return MemoryRecords.readableRecords(whole);
    }

    /** The checksum of the bytes after the CRC field. */
    private static int crc(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.slice(21, batch.limit() - 21));
        return (int) crc.getValue();
    }

    static MemoryRecords joined(MemoryRecords... parts) {
        int size = 0;
        for (MemoryRecords part : parts) {
            size += part.sizeInBytes();
        }
        ByteBuffer all = ByteBuffer.allocate(size);
        for (MemoryRecords part : parts) {
            all.put(part.buffer());
        }
        return MemoryRecords.readableRecords(all.flip());
    }

    static ByteBuffer copy(ByteBuffer bytes) {
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining());
        return copy.put(bytes.duplicate()).flip();
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    static String text(ByteBuffer bytes) {
        return UTF_8.decode(bytes).toString();
    }
}
