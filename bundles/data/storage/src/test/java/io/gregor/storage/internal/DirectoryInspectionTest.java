package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gregor.shared.disk.SmallFiles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryInspectionTest {
    private static final int LEADER_EPOCH = 3;

    @TempDir
    Path home;

    private TestLogs logs;
    private Path directory;

    /** One log with the offsets 0 and 1, of which the first is deleted. */
    @BeforeEach
    void writeALog() throws Exception {
        logs = new TestLogs(home, last -> {});
        directory = logs.path(0);
        try (LogStore store = logs.open(1, Map.of())) {
            store.start(TestLogs.topicOn(1));
            UnifiedLog log = TestLogs.create(store);
            SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[1]);
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record, record), LEADER_EPOCH);
            log.updateHighWatermark(2);
            log.maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.ClientRecordDeletion);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost+found", ".snapshot", "backup", "backup-2025-01-31", "to-delete"})
    void leavesOtherFoldersAlone(String name) throws Exception {
        Path folder = Files.createDirectory(directory.resolve(name));

        assertLoadsTheLog();

        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"t-0.bak", "old-t-0", "t-0-20250131", "t-00", "t-2025"})
    void leavesACopyOfALogAlone(String name) throws Exception {
        Path copy = Files.createDirectory(directory.resolve(name));
        for (File file : directory.resolve("t-0").toFile().listFiles()) {
            Files.copy(file.toPath(), copy.resolve(file.getName()));
        }

        assertLoadsTheLog();

        assertThat(copy).isNotEmptyDirectory();
    }

    @Test
    void theLogOfADeletedTopicBecomesStray() throws Exception {
        try (LogStore store = logs.open(1, Map.of())) {
            store.start(MetadataImage.EMPTY);
        }

        assertThat(directory).isDirectoryContaining("glob:**-stray");
    }

    @Test
    void aDamagedLeftoverDoesNotStopTheStart() throws Exception {
        Path leftover = Files.createDirectory(directory.resolve(UnifiedLog.logDeleteDirName(TestLogs.PARTITION)));
        Files.createFile(leftover.resolve("partition.metadata"));

        assertLoadsTheLog();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"recovery-point-offset-checkpoint", "replication-offset-checkpoint", "cleaner-offset-checkpoint"
            })
    void rebuildsACheckpoint(String name) throws Exception {
        Path file = Files.write(directory.resolve(name), new byte[20]);

        assertLoadsTheLog();

        assertThat(SmallFiles.damage(file, SmallFiles::parseOffsets)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {".kafka_cleanshutdown", "t-0/00000000000000000002.snapshot"})
    void startsDespiteAFileThatKafkaRebuilds(String name) throws Exception {
        Files.write(directory.resolve(name), new byte[20]);

        assertLoadsTheLog();
    }

    @ParameterizedTest
    @ValueSource(strings = {"log-start-offset-checkpoint", "t-0/partition.metadata", "t-0/leader-epoch-checkpoint"})
    void namesADamagedFileAndChangesNothing(String name) throws Exception {
        Path file = directory.resolve(name);
        byte[] intact = Files.readAllBytes(file);
        Files.write(file, new byte[20]);

        assertThatThrownBy(this::assertLoadsTheLog)
                .hasMessageStartingWith("file is damaged: file=" + file + " is filled with zero bytes: ");

        Files.write(file, intact);
        assertLoadsTheLog();
    }

    @Test
    void theLinesInTheRefusalRestoreAMissingTopicId() throws Exception {
        Path file = directory.resolve("t-0/partition.metadata");
        Files.delete(file);

        String[] quoted = catchThrowable(this::assertLoadsTheLog).getMessage().split("'");
        Files.write(file, List.of(quoted[1], quoted[3]));

        assertLoadsTheLog();
    }

    @Test
    void aPreallocatedLogWithoutRecordsNeedsNoTopicId() throws Exception {
        Files.delete(directory.resolve("t-0/partition.metadata"));
        Files.write(directory.resolve("t-0/00000000000000000000.log"), new byte[1024]);

        assertThat(new DirectoryInspection(directory, TestLogs.topicOn(1).topics(), 2).inspect())
                .isEmpty();
    }

    @Test
    void theRemedyForLeaderEpochsRebuildsThem() throws Exception {
        for (String name :
                List.of("t-0/leader-epoch-checkpoint", ".kafka_cleanshutdown", "recovery-point-offset-checkpoint")) {
            Files.delete(directory.resolve(name));
        }

        assertLoadsTheLog();
    }

    @Test
    void oneDamagedDirectoryOfSeveralGoesOffline() throws Exception {
        Files.writeString(directory.resolve("t-0/partition.metadata"), "");
        List<Uuid> reported = new ArrayList<>();
        try (LogStore store = logs.open(2, Map.of())) {
            store.onFailure(reported::add);

            store.start(TestLogs.topicOn(1));

            assertThat(store.ids()).containsOnlyKeys(logs.path(1).toString());
            assertThat(reported).containsExactly(logs.ids().get(directory.toString()));
        }
    }

    @Test
    void aStopBeforeTheLogsAreLoadedKeepsTheirStartOffsets() throws Exception {
        logs.open(1, Map.of()).close();

        assertLoadsTheLog();
    }

    private void assertLoadsTheLog() throws Exception {
        try (LogStore store = logs.open(1, Map.of())) {
            store.start(TestLogs.topicOn(1));
            assertThat(store.manager().allLogs()).singleElement().satisfies(log -> {
                assertThat(log.logStartOffset()).isEqualTo(1);
                assertThat(log.logEndOffset()).isEqualTo(2);
                assertThat(log.latestEpoch()).contains(LEADER_EPOCH);
            });
        }
    }
}
