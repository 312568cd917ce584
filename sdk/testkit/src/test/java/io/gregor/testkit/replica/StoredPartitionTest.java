package io.gregor.testkit.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPartitionTest {
    @TempDir
    Path directory;

    @Test
    void ignoresWhatIsAboveTheHighWatermark() throws IOException {
        assertThat(compareTwoOffsets(replica("a", "b", "c"), replica("a", "b", "x")))
                .isEqualTo(2);
    }

    @Test
    void findsAnotherRecord() {
        assertThatThrownBy(() -> compareTwoOffsets(replica("a", "b"), replica("a", "x")))
                .hasMessageContaining("partition=t-0 offset=1");
    }

    @Test
    void findsAShortReplica() {
        assertThatThrownBy(() -> compareTwoOffsets(replica("a", "b"), replica("a")))
                .hasMessageContaining("offset=1");
    }

    @Test
    void findsThatAllReplicasAreMissing() {
        assertThatThrownBy(() -> compareTwoOffsets(replica(), replica())).hasMessageContaining("offset=0");
    }

    @Test
    void findsAFlippedBit() throws IOException {
        Path corrupt = replica("a", "b");
        byte[] bytes = Files.readAllBytes(corrupt.resolve("t-0/1.log"));
        bytes[bytes.length - 2] ^= 1;
        Files.write(corrupt.resolve("t-0/1.log"), bytes);

        assertThatThrownBy(() -> compareTwoOffsets(replica("a", "b"), corrupt))
                .hasMessageContaining("corrupt batch: offset=1");
    }

    @Test
    void skipsWhatOneReplicaHasCompacted() throws IOException {
        Path compacted = replica("a", "b");
        Files.delete(compacted.resolve("t-0/0.log"));
        Files.writeString(compacted.resolve("cleaner-offset-checkpoint"), "0\n1\nt 0 1\n");

        assertThat(compareTwoOffsets(replica("a", "b"), compacted)).isEqualTo(1);
    }

    @Test
    void skipsWhatOneNodeHasReplacedByASnapshot() throws IOException {
        TopicPartition metadata = Topic.CLUSTER_METADATA_TOPIC_PARTITION;
        List<Path> logDirs = List.of(replica("a", "b"), replica("a", "b"));
        Files.delete(logDirs.get(0).resolve("t-0/0.log"));
        for (Path logDir : logDirs) {
            Files.move(logDir.resolve("t-0"), logDir.resolve(metadata.toString()));
        }

        assertThat(new StoredPartition(metadata, logDirs, 0, 2, false).compare())
                .isEqualTo(1);
    }

    @Test
    void skipsDeletedSegmentsOnlyIfTheTopicIsTiered() throws IOException {
        List<Path> logDirs = List.of(replica("a", "b"), replica("a", "b"));
        Files.delete(logDirs.get(0).resolve("t-0/0.log"));

        assertThat(new StoredPartition(new TopicPartition("t", 0), logDirs, 0, 2, true).compare())
                .isEqualTo(1);
        assertThatThrownBy(() -> compareTwoOffsets(logDirs.get(0), logDirs.get(1)))
                .hasMessageContaining("offset=0");
    }

    private static long compareTwoOffsets(Path... logDirs) {
        return new StoredPartition(new TopicPartition("t", 0), List.of(logDirs), 0, 2, false).compare();
    }

    private Path replica(String... values) throws IOException {
        Path logDir = Files.createTempDirectory(directory, "data");
        for (int offset = 0; offset < values.length; offset++) {
            MemoryRecords records = MemoryRecords.withRecords(
                    (long) offset, Compression.NONE, new SimpleRecord(0L, Utils.utf8(values[offset])));
            Files.write(
                    Files.createDirectories(logDir.resolve("t-0")).resolve(offset + ".log"),
                    Utils.toArray(records.buffer()));
        }
        return logDir;
    }
}
