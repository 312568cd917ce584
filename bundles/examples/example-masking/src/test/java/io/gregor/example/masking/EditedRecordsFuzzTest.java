package io.gregor.example.masking;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.EditedRecords;
import io.gregor.api.records.RecordEdit;
import io.gregor.testing.Fuzzer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Lives here because the tests of {@code api} cannot use the fuzzer, whose module depends on it. */
@SuppressWarnings("deprecation")
class EditedRecordsFuzzTest {
    private static final int LIMIT_BYTES = 65_536;
    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final Header[] HEADERS = {new RecordHeader("trace", new byte[2])};
    private static final RecordEdit COPY =
            record -> record.hasKey() ? new SimpleRecord(0, record.key(), record.value(), record.headers()) : null;

    /** The budget has room for LZ4's largest blocks. */
    @Test
    void aRewrittenBatchHasTheSameRecords() {
        Fuzzer.of(Stream.of(CompressionType.values())
                        .map(EditedRecordsFuzzTest::batch)
                        .toList())
                .refusing(
                        CorruptRecordException.class,
                        InvalidRecordException.class,
                        RecordTooLargeException.class,
                        UnsupportedForMessageFormatException.class)
                .allocating(16 << 20, 256)
                .check(
                        input -> (MemoryRecords) EditedRecords.edit(sealed(input), COPY, LIMIT_BYTES),
                        (input, edited) -> assertThat(content(edited)).isEqualTo(content(sealed(input))));
    }

    private static byte[] batch(CompressionType codec) {
        return Utils.toArray(MemoryRecords.withIdempotentRecords(
                        Compression.of(codec).build(),
                        7,
                        (short) 1,
                        3,
                        new SimpleRecord(1, new byte[9]),
                        new SimpleRecord(2, new byte[1], new byte[5], HEADERS),
                        new SimpleRecord(3, new byte[1], null))
                .buffer());
    }

    /** Sets length and checksum as a client would, or no mutation would get past them. */
    private static MemoryRecords sealed(byte[] input) {
        ByteBuffer batch = ByteBuffer.wrap(input.clone());
        if (input.length > ATTRIBUTES_AT) {
            CRC32C crc = new CRC32C();
            crc.update(input, ATTRIBUTES_AT, input.length - ATTRIBUTES_AT);
            batch.putInt(LENGTH_AT, input.length - Records.LOG_OVERHEAD).putInt(CRC_AT, (int) crc.getValue());
        }
        return MemoryRecords.readableRecords(batch);
    }

    private static List<Object> content(MemoryRecords records) {
        List<Object> content = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            if (!batch.isControlBatch()) {
                batch.ensureValid();
                content.add(List.of(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        batch.producerId(),
                        batch.producerEpoch(),
                        batch.isTransactional()));
                batch.forEach(one -> content.add(Arrays.asList(
                        one.offset(),
                        one.sequence(),
                        one.timestamp(),
                        one.key(),
                        one.value(),
                        List.of(one.headers()))));
            }
        }
        return content;
    }
}
