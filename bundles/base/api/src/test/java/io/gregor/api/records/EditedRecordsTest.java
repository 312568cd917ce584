package io.gregor.api.records;

import static io.gregor.api.records.TestBatches.batch;
import static io.gregor.api.records.TestBatches.builder;
import static io.gregor.api.records.TestBatches.bytes;
import static io.gregor.api.records.TestBatches.claimingRecordSize;
import static io.gregor.api.records.TestBatches.copy;
import static io.gregor.api.records.TestBatches.joined;
import static io.gregor.api.records.TestBatches.simple;
import static io.gregor.api.records.TestBatches.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("deprecation")
class EditedRecordsTest {
    private static final Header[] HEADERS = {new RecordHeader("trace", "7".getBytes(UTF_8))};
    private static final RecordEdit NOTHING = record -> null;
    /** Changes values that begin with "secret". */
    private static final RecordEdit MASK = record -> text(record.value()).startsWith("secret")
            ? new SimpleRecord(-1, record.key(), bytes("***"), HEADERS)
            : null;

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void keepsTheVeryObjectIfNothingIsChanged(CompressionType codec) {
        MemoryRecords records = batch(codec, 0, "one", "two");

        assertThat(EditedRecords.edit(records, NOTHING)).isSameAs(records);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void changesOneRecordAndKeepsTheOthers(CompressionType codec) {
        MemoryRecords records = batch(codec, 5, "one", "secret 2", "three", "secret 4");

        Records edited = edited(records);

        assertThat(values(edited)).containsExactly("one", "***", "three", "***");
        assertSameFrame(records, edited);
        assertThat(onlyBatch(edited).compressionType()).isEqualTo(codec);
        assertThat(recordsOf(edited).get(1).headers()).isEqualTo(HEADERS);
        assertThat(recordsOf(edited).get(0).headers())
                .isEqualTo(recordsOf(records).get(0).headers());
    }

    @Test
    void snappyLengthsThatTheBatchCannotHoldAreCorrupt() {
        for (int at : new int[] {61, 77, 81}) {
            ByteBuffer bytes =
                    copy(batch(CompressionType.SNAPPY, 0, "one").buffer()).putInt(at, 0xffffff7f);

            assertThatThrownBy(() -> edited(sealed(bytes)))
                    .isInstanceOf(CorruptRecordException.class)
                    .hasMessageContaining("snappy block");
        }
    }

    @Test
    void aProducerIdWithoutASequenceIsInvalid() {
        ByteBuffer bytes = copy(batch(CompressionType.NONE, 0, "secret").buffer())
                .putLong(43, 7)
                .putInt(53, -1);

        assertThatThrownBy(() -> edited(sealed(bytes)))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("baseSequence=-1");
    }

    @Test
    void aCompressedStreamThatIsCutShortIsCorrupt() {
        ByteBuffer cut =
                copy(batch(CompressionType.GZIP, 0, "one", "two").buffer()).limit(72);

        assertThatThrownBy(() -> EditedRecords.edit(sealed(cut), NOTHING))
                .isInstanceOf(CorruptRecordException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void aLengthThatOverflowsIsCorrupt() {
        ByteBuffer bytes = copy(batch(CompressionType.NONE, 0, "one").buffer()).putInt(8, Integer.MAX_VALUE);

        assertThatThrownBy(() -> EditedRecords.edit(MemoryRecords.readableRecords(bytes), NOTHING))
                .isInstanceOf(CorruptRecordException.class);
    }

    @Test
    void leavesTheOriginalAsItWas() {
        MemoryRecords records = batch(CompressionType.NONE, 0, "secret", "b");
        ByteBuffer before = copy(records.buffer());

        edited(records);

        assertThat(records.buffer()).isEqualTo(before);
    }

    @Test
    void growsWhenValuesGrow() {
        MemoryRecords records = batch(CompressionType.NONE, 0, "a", "b");
        String longer = "x".repeat(100_000);

        Records edited = (Records)
                EditedRecords.edit(records, record -> new SimpleRecord(0, record.key(), bytes(longer), HEADERS));

        assertThat(values(edited)).containsExactly(longer, longer);
        assertSameFrame(records, edited);
    }

    @Test
    void keepsNullKeysAndValues() {
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(1, null, "secret".getBytes(UTF_8)),
                new SimpleRecord(2, "key".getBytes(UTF_8), null));

        Records edited = (Records) EditedRecords.edit(
                records, record -> record.hasValue() ? new SimpleRecord(9, null, bytes("***"), HEADERS) : null);

        List<Record> after = recordsOf(edited);
        assertThat(after.get(0).hasKey()).isFalse();
        assertThat(after.get(1).hasValue()).isFalse();
        assertThat(text(after.get(1).key())).isEqualTo("key");
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void keepsWhatIdempotentProducersNeed(CompressionType codec) {
        MemoryRecords records = MemoryRecords.withIdempotentRecords(
                Compression.of(codec).build(), 4711, (short) 3, 17, simple("a", "secret"));

        Records edited = edited(records);

        assertSameFrame(records, edited);
        assertThat(onlyBatch(edited).producerId()).isEqualTo(4711);
        assertThat(recordsOf(edited).get(1).sequence()).isEqualTo(18);
    }

    @Test
    void keepsTransactions() {
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.gzip().build(), 4711, (short) 3, 17, simple("secret", "b"));

        Records edited = edited(records);

        assertSameFrame(records, edited);
        assertThat(onlyBatch(edited).isTransactional()).isTrue();
    }

    @Test
    void keepsTheTimeOfTheAppend() {
        MemoryRecords records = MemoryRecords.withRecords(
                RecordBatch.CURRENT_MAGIC_VALUE,
                3,
                Compression.NONE,
                TimestampType.LOG_APPEND_TIME,
                simple("secret", "b"));

        Records edited = edited(records);

        assertSameFrame(records, edited);
        assertThat(onlyBatch(edited).timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void copiesUntouchedBatchesByteByByte(CompressionType codec) {
        MemoryRecords first = batch(codec, 0, "one", "two");
        MemoryRecords second = batch(codec, 2, "secret");
        MemoryRecords third = batch(codec, 3, "four", "five");

        MemoryRecords edited = (MemoryRecords) edited(joined(first, second, third));

        assertThat(values(edited)).containsExactly("one", "two", "***", "four", "five");
        ByteBuffer bytes = edited.buffer();
        assertThat(bytes.slice(0, first.sizeInBytes())).isEqualTo(first.buffer());
        assertThat(bytes.slice(bytes.remaining() - third.sizeInBytes(), third.sizeInBytes()))
                .isEqualTo(third.buffer());
    }

    @Test
    void neitherShowsNorChangesControlBatches() {
        MemoryRecords data = MemoryRecords.withTransactionalRecords(
                0, Compression.NONE, 4711, (short) 3, 17, 5, new SimpleRecord("secret".getBytes(UTF_8)));
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                1, 1_000, 5, 4711, (short) 3, new EndTransactionMarker(ControlRecordType.COMMIT, 0));
        List<Long> seen = new ArrayList<>();

        MemoryRecords edited = (MemoryRecords) EditedRecords.edit(joined(data, marker), record -> {
            seen.add(record.offset());
            return MASK.edit(record);
        });

        assertThat(seen).containsExactly(0L);
        int markerAt = edited.sizeInBytes() - marker.sizeInBytes();
        assertThat(edited.buffer().slice(markerAt, marker.sizeInBytes())).isEqualTo(marker.buffer());
    }

    @Test
    void keepsTheGapsOfCompaction() {
        MemoryRecordsBuilder builder = builder(10, 2_000);
        builder.appendWithOffset(12, 1_500, "k".getBytes(UTF_8), "a".getBytes(UTF_8));
        builder.appendWithOffset(17, 1_400, "k".getBytes(UTF_8), "secret".getBytes(UTF_8));
        builder.overrideLastOffset(29);
        MemoryRecords records = builder.build();

        Records edited = edited(records);

        assertThat(values(edited)).containsExactly("a", "***");
        assertSameFrame(records, edited);
        assertThat(onlyBatch(edited).lastOffset()).isEqualTo(29);
        assertThat(onlyBatch(edited).deleteHorizonMs()).hasValue(2_000);
    }

    @Test
    void readsFilesAndLeavesThemWhereTheyAreIfNothingIsChanged(@TempDir Path directory) throws IOException {
        MemoryRecords first = batch(CompressionType.ZSTD, 0, "one", "two");
        MemoryRecords second = batch(CompressionType.NONE, 2, "secret");
        try (FileRecords file = FileRecords.open(directory.resolve("0.log").toFile())) {
            file.append(first);
            file.append(second);

            assertThat(EditedRecords.edit(file, NOTHING)).isSameAs(file);
            MemoryRecords edited = (MemoryRecords) edited(file);

            assertThat(values(edited)).containsExactly("one", "two", "***");
            assertThat(edited.buffer().slice(0, first.sizeInBytes())).isEqualTo(first.buffer());
        }
    }

    @Test
    void leavesAnIncompleteBatchOut() {
        MemoryRecords whole = batch(CompressionType.NONE, 0, "secret");
        MemoryRecords next = batch(CompressionType.NONE, 1, "secret");
        ByteBuffer bytes = joined(whole, next).buffer();
        bytes.limit(whole.sizeInBytes() + 20);

        assertThat(values(edited(MemoryRecords.readableRecords(bytes.slice())))).containsExactly("***");
    }

    @Test
    void refusesAWrongChecksum() {
        MemoryRecords records = batch(CompressionType.NONE, 0, "secret");
        ByteBuffer bytes = records.buffer();
        bytes.put(bytes.limit() - 3, (byte) 'X');

        assertThatThrownBy(() -> edited(records)).isInstanceOf(CorruptRecordException.class);
    }

    @Test
    void limitsTheDecompressedSize() {
        String zeros = "0".repeat(10_000);
        MemoryRecords records = batch(CompressionType.GZIP, 0, zeros, zeros, zeros);

        assertThatThrownBy(() -> EditedRecords.edit(records, NOTHING, 25_000))
                .isInstanceOf(RecordTooLargeException.class)
                .hasMessageContaining("limitBytes=25000");
        assertThat(EditedRecords.edit(records, NOTHING, 31_000)).isSameAs(records);
    }

    @Test
    void refusesAnOversizedRecordLength() throws IOException {
        MemoryRecords records = claimingRecordSize(Integer.MAX_VALUE - 100);

        assertThatThrownBy(() -> EditedRecords.edit(records, NOTHING))
                .isInstanceOf(InvalidRecordException.class)
                .hasMessageContaining("2147483547");
    }

    @Test
    void saysThatOldFormatsCannotBeEdited() {
        MemoryRecords records = MemoryRecords.withRecords(
                RecordBatch.MAGIC_VALUE_V1, Compression.NONE, new SimpleRecord(1, "secret".getBytes(UTF_8)));

        assertThatThrownBy(() -> edited(records)).isInstanceOf(UnsupportedForMessageFormatException.class);
    }

    @Test
    void passesOnWhatTheEditThrows() {
        MemoryRecords records = batch(CompressionType.LZ4, 0, "one");
        IllegalStateException fault = new IllegalStateException("mine");

        assertThatThrownBy(() -> EditedRecords.edit(records, record -> {
                    throw fault;
                }))
                .isSameAs(fault);
    }

    private static MemoryRecords sealed(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(21));
        return MemoryRecords.readableRecords(batch.putInt(8, batch.limit() - 12).putInt(17, (int) crc.getValue()));
    }

    private static Records edited(BaseRecords records) {
        BaseRecords edited = EditedRecords.edit(records, MASK);
        assertThat(edited).isNotSameAs(records);
        ((Records) edited).batches().forEach(RecordBatch::ensureValid);
        return (Records) edited;
    }

    /** Compares everything except the values and headers of the records. */
    private static void assertSameFrame(Records before, Records after) {
        RecordBatch one = onlyBatch(before);
        RecordBatch other = onlyBatch(after);
        assertThat(frame(other)).isEqualTo(frame(one));
        assertThat(recordsOf(after).stream().map(EditedRecordsTest::place).toList())
                .isEqualTo(
                        recordsOf(before).stream().map(EditedRecordsTest::place).toList());
    }

    private static List<Object> frame(RecordBatch batch) {
        return List.of(
                batch.magic(),
                batch.baseOffset(),
                batch.lastOffset(),
                batch.countOrNull(),
                batch.compressionType(),
                batch.timestampType(),
                batch.maxTimestamp(),
                batch.deleteHorizonMs(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.lastSequence(),
                batch.isTransactional(),
                batch.isControlBatch(),
                batch.partitionLeaderEpoch());
    }

    private static List<Object> place(Record record) {
        return List.of(record.offset(), record.timestamp(), record.sequence(), text(record.key()));
    }

    private static RecordBatch onlyBatch(Records records) {
        List<RecordBatch> batches = new ArrayList<>();
        records.batches().forEach(batches::add);
        assertThat(batches).hasSize(1);
        return batches.get(0);
    }

    private static List<Record> recordsOf(Records records) {
        List<Record> all = new ArrayList<>();
        records.records().forEach(all::add);
        return all;
    }

    private static List<String> values(Records records) {
        return recordsOf(records).stream().map(record -> text(record.value())).toList();
    }
}
