package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.SegmentList;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The segments begin at 0, 1, 2, 3 and 7. The last two have four batches each, and entries in their indexes. */
class ShortenedSegmentsTest extends LogsFixture {
    @BeforeEach
    void appendMore() throws Exception {
        try (LogStore store = start()) {
            UnifiedLog log = create(store, ORDERS, 1);
            log.roll();
            appendUpTo(log, 7, 5000);
            log.roll();
            appendUpTo(log, 11, 5000);
        }
    }

    private static void appendUpTo(UnifiedLog log, long endOffset, int bytes) throws IOException {
        while (log.logEndOffset() < endOffset) {
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes])), 0);
        }
    }

    private LogStore start() throws Exception {
        return start(2, assigned(ORDERS, 1));
    }

    private Path segment(long offset) {
        return LogFileUtils.logFile(folder.toFile(), offset).toPath();
    }

    /** Returns what the file had. */
    private byte[] shorten(long offset, int keptPercent) throws IOException {
        byte[] all = Files.readAllBytes(segment(offset));
        Files.write(segment(offset), Arrays.copyOf(all, all.length * keptPercent / 100));
        return all;
    }

    private List<Hole> holesAtStart() throws Exception {
        return incompleteAtStart(2, assigned(ORDERS, 1)).stream()
                .map(one -> one.hole().orElseThrow())
                .toList();
    }

    private static void assertWhole(UnifiedLog log) {
        long next = 0;
        for (LogSegment segment : log.logSegments()) {
            for (RecordBatch batch : segment.log().batches()) {
                batch.ensureValid();
                assertThat(batch.baseOffset()).isEqualTo(next);
                next = batch.nextOffset();
            }
        }
        assertThat(next).isEqualTo(11);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 0", "1, 2, 0", "3, 7, 0", "3, 7, 1", "3, 7, 50", "3, 7, 99"})
    void aShortenedSegmentIsMissedUntilItIsPutBack(long offset, long endOffset, int keptPercent) throws Exception {
        byte[] backup = shorten(offset, keptPercent);
        assertThat(holesAtStart()).containsExactly(new Hole(offset, endOffset));
        assertThat(holesAtStart()).containsExactly(new Hole(offset, endOffset));

        Files.write(segment(offset), backup);

        try (LogStore store = start()) {
            assertThat(store.incomplete().all()).isEmpty();
            UnifiedLog log = create(store, ORDERS, 1);
            assertWhole(log);
            assertThat(log.logSegments().get(3).offsetIndex().lastOffset()).isEqualTo(6);
        }
    }

    @Test
    void emptiedNeighboursAreOneHoleAfterACrashToo() throws Exception {
        shorten(0, 0);
        shorten(1, 0);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 7");

        assertThat(holesAtStart()).containsExactly(new Hole(0, 2));
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "3, 60", "7, 0", "7, 1", "7, 60", "7, 99"})
    void aShortenedSegmentCanBeFilledAgain(long offset, int keptPercent) throws Exception {
        shorten(offset, keptPercent);

        try (LogStore store = start()) {
            assertThat(store.incomplete().all()).hasSize(1);
            UnifiedLog log = create(store, ORDERS, 1);
            if (offset == 3) {
                store.manager().truncateTo(Map.of(log.topicPartition(), offset), false);
            }
            appendUpTo(log, 11, 5000);
            assertWhole(log);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void whatAPowerFailureTakesAboveTheRecoveryPointIsNoLoss(int keptPercent) throws Exception {
        shorten(3, keptPercent);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 3");

        assertThat(holesAtStart()).isEmpty();
        assertThat(holesAtStart()).isEmpty();
    }

    /** A segment that DeleteRecords has passed before its flush is never synced. */
    @Test
    void aStartOffsetBehindASegmentIsCheckpointedWithTheRecoveryPoint() throws Exception {
        try (LogStore store = start()) {
            UnifiedLog log = create(store, ORDERS, 1);
            log.updateHighWatermark(11);
            log.maybeIncrementLogStartOffset(7, LogStartOffsetIncrementReason.ClientRecordDeletion);

            store.manager().checkpointLogRecoveryOffsets();

            assertThat(logs.path(1).resolve(StoredLogs.START_OFFSETS)).content().contains("orders 0 7");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, true", "5, true", "5, false", "7, true", "9, false"})
    void aTruncationIsNoLossEvenIfTheListIsStale(long offset, boolean rolls) throws Exception {
        byte[] stale = Files.readAllBytes(SegmentList.EXPECTED.in(folder));
        try (LogStore store = start()) {
            UnifiedLog log = create(store, ORDERS, 1);
            store.manager().truncateTo(Map.of(log.topicPartition(), offset), false);
            if (rolls) {
                log.roll();
            }
            appendUpTo(log, 12, 1);
            // A clean stop would remove the renamed files that a kill leaves.
            Files.createDirectory(home.resolve("renamed"));
            copyRenamed(folder, home.resolve("renamed"));
        }
        copyRenamed(home.resolve("renamed"), folder);
        Files.write(SegmentList.EXPECTED.in(folder), stale);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 12");

        assertThat(holesAtStart()).isEmpty();
        assertThat(holesAtStart()).isEmpty();
    }

    private static void copyRenamed(Path from, Path to) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from, "*.log.deleted")) {
            for (Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @Test
    void aSegmentThatTheCleanerHasEmptiedIsNoLoss() throws Exception {
        try (LogStore store = start()) {
            UnifiedLog log = create(store, ORDERS, 1);
            LogSegment empty = UnifiedLog.createNewCleanedSegment(log.dir(), log.config(), 3);
            empty.onBecomeInactiveSegment();
            log.replaceSegments(List.of(empty), log.logSegments().subList(3, 4));
        }

        assertThat(holesAtStart()).isEmpty();
        assertThat(holesAtStart()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {".deleted", ".swap"})
    void norIsOneThatItWasReplacingAtACrash(String suffix) throws Exception {
        Files.copy(segment(3), Path.of(segment(3) + suffix));
        shorten(3, 0);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 11");

        assertThat(holesAtStart()).isEmpty();
    }

    @Test
    void anEmptiedSegmentThatIsUploadedIsLeftToRemoteStorage() throws Exception {
        try (LogStore store = logs.open(2, Map.of("remote.log.storage.system.enable", "true"))) {
            store.start(assigned(ORDERS, 1));
            UnifiedLog log = create(store, ORDERS, 1);
            log.updateConfig(new LogConfig(Map.of("remote.storage.enable", "true")));
            log.updateHighestOffsetInRemoteStorage(1);
        }
        shorten(0, 0);

        assertThat(holesAtStart()).isEmpty();
        assertThat(segment(0)).doesNotExist();
    }
}
