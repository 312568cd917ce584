package io.gregor.handlers.data.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnpackedSizeTest {
    private static final int HEADER = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;

    private static MemoryRecords batch(String codec, byte[] value) {
        return MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lz4", "zstd"})
    void isWithinABlockOfTheTruth(String codec) {
        for (int size : List.of(0, 1_000, 200_000, 5_000_000)) {
            byte[] value = new byte[size];
            assertThat(UnpackedSize.atMost(batch(codec, value))).isBetween((long) size, size + 128 * 1024L);
            new Random(size).nextBytes(value);
            assertThat(UnpackedSize.atMost(batch(codec, value))).isBetween((long) size, size + 128 * 1024L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy"})
    void otherCodecsAreUnknown(String codec) {
        assertThat(UnpackedSize.atMost(batch(codec, new byte[1]))).isEqualTo(UnpackedSize.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "zstd"})
    void secondFrameOrACutOneIsUnknown(String codec) {
        ByteBuffer small = batch(codec, new byte[100]).buffer();
        ByteBuffer large = batch(codec, new byte[5_000_000]).buffer().position(HEADER);
        ByteBuffer both = ByteBuffer.allocate(small.remaining() + large.remaining())
                .put(small)
                .put(large);

        for (int length = 0; length <= both.capacity(); length++) {
            if (length != small.limit()) {
                assertThat(UnpackedSize.atMost(MemoryRecords.readableRecords(both.slice(0, length))))
                        .isEqualTo(UnpackedSize.UNKNOWN);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "zstd"})
    void noChangedBitMakesTheDecoderYieldMore(String codec) {
        MemoryRecords records = batch(codec, new byte[300_000]);
        ByteBuffer bytes = records.buffer();
        for (int at = HEADER; at < Math.min(bytes.limit(), HEADER + 64); at++) {
            byte sound = bytes.get(at);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                bytes.put(at, (byte) (sound ^ (1 << bit)));
                assertThat(UnpackedSize.atMost(records)).isGreaterThanOrEqualTo(decoded(records));
            }
            bytes.put(at, sound);
        }
    }

    private static long decoded(MemoryRecords records) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        try (InputStream in =
                ((DefaultRecordBatch) records.firstBatch()).recordInputStream(BufferSupplier.NO_CACHING)) {
            return in.transferTo(plain);
        } catch (IOException | RuntimeException refused) {
            return plain.size();
        }
    }
}
