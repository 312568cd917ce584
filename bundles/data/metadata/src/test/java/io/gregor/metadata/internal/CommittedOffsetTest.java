package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.record.internal.Records;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommittedOffsetTest {
    @TempDir
    Path directory;

    private MetadataLog own;
    private Path segment;
    private Path file;

    @BeforeEach
    void open() {
        own = new MetadataLog(directory.resolve("own"), 1);
        segment = own.folder().resolve("00000000000000000000.log");
        file = own.folder().resolve(CommittedOffset.FILE_NAME);
    }

    @AfterEach
    void close() {
        own.close();
    }

    @Test
    void aRestartedLogIsNotCutBelowWhatWasCommitted() {
        save(own.epoch(1, 9).commit().epoch(2, 0));

        assertThat(restart("broker")).isEqualTo(10);
        assertThatThrownBy(() -> own.log().truncateTo(9)).isInstanceOf(IllegalArgumentException.class);
        own.log().truncateTo(10);
    }

    @Test
    void aLogOfKafkaProvesTheStartOfItsLastEpochWithMetadata() {
        own.epoch(1, 4).epoch(2, 4).epoch(3, 0);

        assertThat(restart("broker")).isEqualTo(6);
    }

    @Test
    void aSnapshotProvesItsEnd() {
        own.epoch(1, 4).compact();

        assertThat(restart("broker")).isEqualTo(5);
    }

    @Test
    void aBrokerStartsAfterAPowerLossHasTakenTheEndOfItsLog() throws IOException {
        save(own.epoch(1, 9).commit());
        own.close();
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) / 2));

        assertThat(restart("broker")).isEqualTo(1);
    }

    @Test
    void aFileOfAnotherLogOrWithGarbageProvesNothing() throws IOException {
        own.epoch(1, 9);
        try (MetadataLog other = new MetadataLog(directory.resolve("other"), 2)) {
            save(other.epoch(1, 9).commit());
            Files.copy(other.folder().resolve(CommittedOffset.FILE_NAME), file);
        }

        assertThat(restart("broker")).isEqualTo(1);
        Files.write(file, new byte[] {0, -1, 0});
        assertThat(restart("controller")).isEqualTo(1);
    }

    @Test
    void theFileIsWrittenAtIntervals() {
        CommittedOffset committed = new CommittedOffset(own.epoch(1, 4).commit().log(), own.folder());
        committed.maybeWrite(0);
        own.epoch(2, 4).commit();

        committed.maybeWrite(9_999);
        assertThat(CommittedOffset.stored(own.folder())).isEqualTo(5);
        committed.maybeWrite(10_000);
        assertThat(CommittedOffset.stored(own.folder())).isEqualTo(10);
    }

    @Test
    void theOnlyControllerDoesNotCutCommittedRecordsAtAFlippedBit() throws IOException {
        save(own.epoch(1, 9).commit());
        own.close();
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 3] ^= 1;
        Files.write(segment, bytes);

        assertThatThrownBy(() -> own.open("controller"))
                .hasMessageContainingAll("file=" + segment, "offset=9, but offset=10", "to lose", "delete " + file);
        assertThat(segment).hasBinaryContent(bytes);
        Files.delete(file);
        own.open("controller");
        assertThat(own.log().endOffset().offset()).isEqualTo(9);
    }

    /** No checksum covers a batch's offset, and recovery empties a segment whose offsets are out of order. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyControllerDoesNotEmptyASegmentForAWrongOffset(boolean isInACommittedBatch) throws IOException {
        save(own.epoch(1, 99).commit());
        long committedBytes = Files.size(segment);
        own.epoch(2, 99).close();
        byte[] bytes = Files.readAllBytes(segment);
        ByteBuffer batches = ByteBuffer.wrap(bytes);
        int firstBatchBytes = Records.LOG_OVERHEAD + batches.getInt(Records.SIZE_OFFSET);
        int position = isInACommittedBatch ? firstBatchBytes : (int) committedBytes;
        batches.putLong(position, batches.getLong(position) ^ 1024);
        Files.write(segment, bytes);

        assertThatThrownBy(() -> own.open("controller")).hasMessageContainingAll("file=" + segment, "offset=100 was");
        assertThat(segment).hasBinaryContent(bytes);
    }

    @Test
    void theOnlyControllerCutsATornBatchThatWasNotCommitted() throws IOException {
        save(own.epoch(1, 9).commit().epoch(2, 0));
        own.close();
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), (int) Files.size(segment) - 3));

        assertThat(restart("controller")).isEqualTo(10);
    }

    private static void save(MetadataLog log) {
        new CommittedOffset(log.log(), log.folder()).write();
    }

    private long restart(String role) {
        own.close();
        own.open(role);
        return own.log().highWatermark().offset();
    }
}
