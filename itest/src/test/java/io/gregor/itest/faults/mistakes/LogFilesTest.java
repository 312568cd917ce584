package io.gregor.itest.faults.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.faults.mistakes.LogFiles.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
    private Path directory;
    private LogFiles files;

    @BeforeEach
    void open(@TempDir Path temporary) {
        directory = temporary;
        files = new LogFiles(directory, new TopicPartition("t", 0));
    }

    @Test
    void recordsThatAreSetAsideAreNotErased() throws IOException {
        append("a/t-0/0.log", 0, "first");
        append("b/t-0.1234-stray/0.log", 0, "second");

        assertThat(files.erased(List.of("first", "second"))).isEmpty();
    }

    @Test
    void recordsThatAreMarkedForDeletionAreErased() throws IOException {
        append("a/t-0/0.log.deleted", 0, "first");
        append("b/t-0.1234-delete/0.log", 0, "second");

        assertThat(files.erased(List.of("first", "second", "third"))).hasSize(3);
    }

    @Test
    void onlyTheCurrentLogHasBatches() throws IOException {
        append("a/t-0/0.log", 0, "first");
        append("a/t-0/1.log.damaged", 1, "second");
        append("b/t-0.1234-stray/2.log", 2, "third");

        assertThat(files.batches()).map(Batch::offset).containsExactly(0L);
    }

    @Test
    void eachFlippedBitDamagesItsBatchAndNoOther() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            append("t-0/0.log", 0, "first");
            append("t-0/0.log", 1, "second");
            Path segment = append("t-0/0.log", 2, "third");

            Batch flipped = files.batches().get(1).flipBit(new Random(seed));

            assertThat(files.batches()).contains(flipped);
            assertThat(MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                            .batches())
                    .map(RecordBatch::isValid)
                    .containsExactly(true, false, true);
            Files.delete(segment);
        }
    }

    private Path append(String name, long offset, String value) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        MemoryRecords records =
                MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(0L, Utils.utf8(value)));
        return Files.write(file, Utils.toArray(records.buffer()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
