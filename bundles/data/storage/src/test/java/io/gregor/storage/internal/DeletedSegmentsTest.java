package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.SegmentList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedSegmentsTest extends LogsFixture {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The ways in which a log gives up its second segment. */
    enum Removal {
        RETENTION,
        DELETE_RECORDS,
        COMPACTION,
        TRUNCATION,
        RESTART
    }

    private static void remove(Removal removal, LogManager manager, UnifiedLog log) throws IOException {
        log.updateHighWatermark(3);
        switch (removal) {
            case RETENTION -> {
                log.updateConfig(LogConfig.fromProps(
                        log.config().originals(), Utils.mkProperties(Map.of("retention.bytes", "1"))));
                log.deleteOldSegments();
            }
            case DELETE_RECORDS -> {
                log.maybeIncrementLogStartOffset(2, LogStartOffsetIncrementReason.ClientRecordDeletion);
                log.deleteOldSegments();
            }
            case COMPACTION -> {
                LogSegment merged = UnifiedLog.createNewCleanedSegment(log.dir(), log.config(), 0);
                merged.append(0, MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])));
                merged.onBecomeInactiveSegment();
                log.replaceSegments(List.of(merged), log.logSegments().subList(0, 2));
            }
            case TRUNCATION -> manager.truncateTo(Map.of(log.topicPartition(), 0L), false);
            case RESTART -> manager.truncateFullyAndStartAt(log.topicPartition(), 9, false, Optional.empty());
        }
    }

    private Path segment(long offset, String suffix) {
        return LogFileUtils.logFile(folder.toFile(), offset, suffix).toPath();
    }

    private LogStore start() throws Exception {
        return start(2, assigned(ORDERS, 1));
    }

    private List<Hole> holesAtStart() throws Exception {
        return incompleteAtStart(2, assigned(ORDERS, 1)).stream()
                .map(one -> one.hole().orElseThrow())
                .toList();
    }

    private List<Long> listed() throws IOException {
        return SegmentList.EXPECTED.read(folder).orElseThrow().stream()
                .map(SegmentList.Segment::baseOffset)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void aDeletedSegmentIsMissedAfterACrashTooUntilItIsPutBack(long offset) throws Exception {
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 0");
        Path backup = Files.move(segment(offset, ""), home.resolve("backup"));
        assertThat(holesAtStart()).containsExactly(new Hole(offset, offset + 1));
        assertThat(holesAtStart()).containsExactly(new Hole(offset, offset + 1));

        Files.move(backup, segment(offset, ""));

        try (LogStore store = start()) {
            assertThat(store.incomplete().all()).isEmpty();
            assertThat(create(store, ORDERS, 1).logStartOffset()).isZero();
        }
    }

    @Test
    void aRolledSegmentIsListedWhileTheBrokerRuns() throws Exception {
        try (LogStore store = start()) {
            append(create(store, ORDERS, 1), 2);

            await().atMost(PATIENCE).untilAsserted(() -> assertThat(listed()).contains(3L));
        }
    }

    @Test
    void aLogWithAHoleIsLeftAloneUntilTheLossIsAccepted() throws Exception {
        crashWith(StoredLogs.HIGH_WATERMARKS, "orders 0 3");
        Files.delete(segment(1, ""));

        try (LogStore store = start()) {
            assertThat(create(store, ORDERS, 1).highWatermark()).isEqualTo(3);
            assertThat(store.manager().cleaner().pauseCleaningForNonCompactedPartitions())
                    .isEmpty();
            store.incomplete().update(List.of(), List.of(ORDERS));
            assertThat(store.manager().cleaner().pauseCleaningForNonCompactedPartitions())
                    .hasSize(1);
        }

        assertThat(holesAtStart()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aCrashBeforeTheListIsRewrittenIsNoLoss(Removal removal) throws Exception {
        byte[] stale = Files.readAllBytes(SegmentList.EXPECTED.in(folder));
        try (LogStore store = start()) {
            remove(removal, store.manager(), create(store, ORDERS, 1));
        }
        Files.write(SegmentList.EXPECTED.in(folder), stale);
        crashWith(StoredLogs.START_OFFSETS, "orders 0 0");

        assertThat(holesAtStart()).isEmpty();
        assertThat(holesAtStart()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aSegmentLeavesTheListBeforeItsFileGoes(Removal removal) throws Exception {
        removeAtOnce(removal, false);
    }

    @Test
    void aListThatCannotBeWrittenNeitherStopsRetentionNorStays() throws Exception {
        removeAtOnce(Removal.RETENTION, true);
    }

    private void removeAtOnce(Removal removal, boolean failsToWrite) throws Exception {
        Path obstacle = Path.of(SegmentList.EXPECTED.in(folder) + ".tmp.deleted");
        try (LogStore store = start()) {
            UnifiedLog log = create(store, ORDERS, 1);
            log.updateConfig(new LogConfig(Map.of("file.delete.delay.ms", "0")));
            if (failsToWrite) {
                Files.createDirectory(obstacle);
            }
            remove(removal, store.manager(), log);

            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> Files.notExists(segment(1, ".deleted")));
            assertThat(listed()).doesNotContain(1L);
        }
        Files.deleteIfExists(obstacle);
        assertThat(holesAtStart()).isEmpty();
    }

    @Test
    void aCrashInTheCleanersSwapIsNoLoss() throws Exception {
        Files.move(segment(0, ""), segment(0, ".swap"));
        Files.move(segment(1, ""), segment(1, ".deleted"));
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 3");

        assertThat(holesAtStart()).isEmpty();
    }

    @Test
    void aSegmentThatTheCleanerHasJustWrittenIsMissed() throws Exception {
        try (LogStore store = start()) {
            remove(Removal.COMPACTION, store.manager(), create(store, ORDERS, 1));
        }
        Files.delete(segment(0, ""));

        assertThat(holesAtStart()).containsExactly(new Hole(0, 2));
    }

    @Test
    void aTornListProvesNothing() throws Exception {
        byte[] list = Files.readAllBytes(SegmentList.EXPECTED.in(folder));
        for (int length = 0; length < list.length; length++) {
            Files.write(SegmentList.EXPECTED.in(folder), Arrays.copyOf(list, length));
            assertThat(SegmentList.EXPECTED.read(folder)).isEmpty();
        }

        assertThat(holesAtStart()).isEmpty();
    }

    @Test
    void whatKafkaHasDeletedMeanwhileIsNoLoss() throws Exception {
        UnifiedLog.create(
                        folder.toFile(),
                        new LogConfig(Map.of()),
                        0,
                        3,
                        new KafkaScheduler(1),
                        new BrokerTopicStats(),
                        Time.SYSTEM,
                        1,
                        new ProducerStateManagerConfig(1, false),
                        1,
                        new LogDirFailureChannel(1),
                        true,
                        Optional.empty())
                .close();
        Files.delete(segment(0, ""));

        assertThat(holesAtStart()).isEmpty();
    }

    @Test
    void nobodyMissesASegmentBelowTheStartOffset() throws Exception {
        crashWith(StoredLogs.START_OFFSETS, "orders 0 1");
        Files.delete(segment(0, ""));

        assertThat(holesAtStart()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void anUploadedSegmentIsMissedOnlyBehindALocalOne(long deleted, int holes) throws Exception {
        try (LogStore store = logs.open(2, Map.of("remote.log.storage.system.enable", "true"))) {
            store.start(assigned(ORDERS, 1));
            UnifiedLog log = create(store, ORDERS, 1);
            log.updateConfig(new LogConfig(Map.of("remote.storage.enable", "true")));
            log.updateHighestOffsetInRemoteStorage(1);
        }
        Files.delete(segment(deleted, ""));

        assertThat(holesAtStart()).hasSize(holes);
    }

    private UnifiedLog copy(LogStore store) throws IOException {
        UnifiedLog future = store.manager()
                .getOrCreateLog(
                        ORDERS.topicPartition(), false, true, Optional.of(ORDERS.topicId()), Optional.of(id(0)));
        append(future, 3);
        return future;
    }

    @Test
    void theListMovesWithItsLog() throws Exception {
        try (LogStore store = start()) {
            copy(store);
            store.manager().abortAndPauseCleaning(ORDERS.topicPartition());
            store.manager().replaceCurrentWithFutureLog(ORDERS.topicPartition());
        }
        folder = logs.path(0).resolve("orders-0");

        assertThat(listed()).containsExactly(0L, 1L, 2L);
        assertThat(incompleteAtStart(2, assigned(ORDERS, 0))).isEmpty();
    }

    @Test
    void aFutureLogWithAHoleIsSetAside() throws Exception {
        try (LogStore store = start()) {
            folder = copy(store).dir().toPath();
        }
        Files.delete(segment(1, ""));

        assertThat(holesAtStart()).isEmpty();
        assertThat(folder).doesNotExist();
        assertThat(strayBytes(0)).isPositive();
    }
}
