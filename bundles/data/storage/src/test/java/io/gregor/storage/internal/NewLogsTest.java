package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.shared.disk.SmallFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewLogsTest {
    private static final String ID = "t-0/partition.metadata";
    private static final String EPOCHS = "t-0/leader-epoch-checkpoint";

    @TempDir
    Path home;

    private TestLogs logs;
    private Path directory;

    @BeforeEach
    void chooseADirectory() {
        logs = new TestLogs(home, last -> {});
        directory = logs.path(0);
    }

    @Test
    void theIdIsWrittenWhenTheCreationIsOver() throws Exception {
        try (LogStore store = started()) {
            during(store, log -> {
                awaitBackground(store);
                assertThat(directory.resolve(ID)).doesNotExist();
            });

            awaitBackground(store);
            assertThat(directory.resolve(ID)).exists();
        }
    }

    @Test
    void aFailedCreationHoldsNoIdBack() throws Exception {
        try (LogStore store = started()) {
            assertThatThrownBy(() -> during(store, log -> {
                        throw new IllegalStateException("next log");
                    }))
                    .hasMessage("next log");

            awaitBackground(store);
            assertThat(directory.resolve(ID)).exists();
        }
    }

    @Test
    void aRecordBringsTheIdWhileTheCreationHangs() throws Exception {
        try (LogStore store = started()) {
            during(store, log -> {
                log.appendAsLeader(
                        MemoryRecords.withRecords(
                                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[1])),
                        0);

                assertThat(log.topicId()).contains(SmallFiles.topicId(directory.resolve(ID)));
            });
        }
    }

    @Test
    void aLateWriteDoesNotReachTheNextLogOfThatName() throws Exception {
        Uuid next = Uuid.randomUuid();
        try (LogStore store = started()) {
            during(store, log -> {
                store.manager().asyncDelete(TestLogs.PARTITION, false, true, false);
                store.manager()
                        .getOrCreateLog(TestLogs.PARTITION, true, false, Optional.of(next))
                        .partitionMetadataFile()
                        .orElseThrow()
                        .maybeFlush();
            });

            awaitBackground(store);
            assertThat(SmallFiles.topicId(directory.resolve(ID))).isEqualTo(next);
        }
    }

    @Test
    void aPowerLossLeavesNeitherAStrayLogNorAnIncompleteReplica() throws Exception {
        loseTheId();

        try (LogStore store = started()) {
            assertThat(directory).isDirectoryNotContaining("glob:**/t-0*");
            assertThat(store.incomplete().all()).isEmpty();
            assertThat(TestLogs.create(store).logEndOffset()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"00000000000000000007.log,''", "notes.txt,mine", "leader-epoch-checkpoint,0;1;3 0"})
    void aFolderWithAnythingElseIsKept(String name, String lines) throws Exception {
        loseTheId();
        Files.writeString(directory.resolve("t-0").resolve(name), lines.replace(';', '\n'));

        started().close();

        assertThat(directory).isDirectoryRecursivelyContaining("glob:**-stray/" + name);
    }

    @Test
    void aStartRemovesTheEpochOfAnEmptyLogWithoutReplacingTheFile() throws Exception {
        try (LogStore store = started()) {
            TestLogs.create(store).assignEpochStartOffset(0, 0);
        }
        Path before = Files.createLink(home.resolve("before"), directory.resolve(EPOCHS));

        started().close();
        try (LogStore store = started()) {
            assertThat(store.manager().getLog(TestLogs.PARTITION).orElseThrow().latestEpoch())
                    .isEmpty();
        }

        assertThat(Files.isSameFile(before, directory.resolve(EPOCHS))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 7})
    void aLogWithARecordInAnySegmentKeepsItsEpoch(long offset) throws Exception {
        try (LogStore store = started()) {
            UnifiedLog log = TestLogs.create(store);
            log.assignEpochStartOffset(0, 0);
            log.roll(Optional.of(offset));
            SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[1]);
            log.appendAsFollower(MemoryRecords.withRecords(offset, Compression.NONE, 0, record), 0);
        }

        started().close();

        assertThat(directory.resolve(EPOCHS)).hasContent("0\n1\n0 0");
    }

    private void loseTheId() throws Exception {
        try (LogStore store = started()) {
            TestLogs.create(store);
        }
        Files.delete(directory.resolve(ID));
        Files.deleteIfExists(directory.resolve(".kafka_cleanshutdown"));
    }

    private LogStore started() throws Exception {
        LogStore store = logs.open(1, Map.of("background.threads", "1"));
        store.start(TestLogs.topicOn(1));
        return store;
    }

    private static void during(LogStore store, ThrowingConsumer<UnifiedLog> action) {
        ThrowingConsumer<LogStore> creation = same -> action.accept(TestLogs.create(same));
        store.creating(() -> creation.accept(store));
    }

    private static void awaitBackground(LogStore store) throws Exception {
        store.scheduler().scheduleOnce("last", () -> {}).get();
    }
}
