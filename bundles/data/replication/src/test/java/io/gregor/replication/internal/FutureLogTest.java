package io.gregor.replication.internal;

import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.storage.Logs;
import io.gregor.replication.internal.logdir.CopyBuffer;
import io.gregor.replication.internal.logdir.DirectoryAssignments;
import io.gregor.replication.internal.logdir.DirectoryMove;
import io.gregor.replication.internal.logdir.ReplicaAlterLogDirsThread;
import io.gregor.replication.internal.partition.FollowerLog;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.testing.Fake;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.quota.ReplicaQuota;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Advances a move step by step while its source changes. The controller never confirms the move. */
class FutureLogTest extends ReplicaManagerFixture {
    private static final int EPOCH = 5;

    private Partition partition;
    private UnifiedLog futureLog;
    private DirectoryAssignments assignments;
    private DirectoryMove move;

    @AfterEach
    void closeAssignments() {
        if (assignments != null) {
            assignments.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "xy", "xyz"})
    void dropsRecordsThatTheFollowerTruncatesWithinALeaderEpoch(String appended) throws IOException {
        beginMove(FOLLOWED);
        replicate(3, "abc");
        copy();
        FollowerLog.grant(partition).truncateTo(1);
        replicate(4, appended);

        copy();

        assertThat(copied()).isEqualTo("a" + appended);
    }

    @ParameterizedTest
    @CsvSource({"abc, 2", "abc, 11", "abc, 20", "'', 9"})
    void restartsWhereTheFollowerRestarts(String before, long start) throws IOException {
        beginMove(FOLLOWED);
        FollowerLog.grant(partition).truncateFullyAndStartAt(10);
        replicate(3, before);
        copy();
        FollowerLog.grant(partition).truncateFullyAndStartAt(start);
        replicate(4, "xyz");

        copy();

        assertThat(copied()).isEqualTo("xyz");
        assertThat(futureLog.logStartOffset()).isEqualTo(start);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void waitsForTheNextRecordOfALogThatEndsInAGap() throws IOException {
        beginMove(FOLLOWED);
        replicate(3, "a");
        broker.log(FOLLOWED).appendAsFollower(batch(10, 3, (byte) 'b'), EPOCH);
        FollowerLog.grant(partition).truncateTo(5);
        copy();

        copy();
        replicate(3, "c");
        copy();

        assertThat(copied()).isEqualTo("ac");
    }

    @Test
    void copiesAgainWhatAPowerFailureHasTakenFromARolledSegment() throws Exception {
        beginMove(FOLLOWED);
        replicate(3, "abc");
        futureLog.appendAsFollower(batch(0, 3, (byte) 'a'), EPOCH);
        // The roll would flush in the background, and no power failure takes what is flushed.
        partition.broker().logs().scheduler().shutdown();
        futureLog.roll(Optional.of(2L));
        futureLog.appendAsFollower(batch(2, 3, (byte) 'c'), EPOCH);

        copy();

        assertThat(copied()).isEqualTo("abc");
    }

    @Test
    void copiesALogWhoseFirstSegmentsHaveExpired() throws IOException {
        broker.fillSegment(ALONE, "a");
        broker.produce(ONE, ALONE, records("b"));
        broker.configure(ALONE, Map.of("retention.bytes", "1"));
        assertThat(broker.log(ALONE).deleteOldSegments()).isOne();
        beginMove(ALONE);

        copy();

        assertThat(copied()).isEqualTo("b");
    }

    @Test
    void deleteRecordsWaitsUntilTheFutureLogHasDeletedThem() throws IOException {
        CompletableFuture<Void> deleted = deleteDuringAMove();

        copy();

        assertThat(deleted).isCompleted();
        assertThat(futureLog.logStartOffset()).isEqualTo(2);
    }

    @Test
    void deleteRecordsWaitsUntilTheMoveIsCancelled() throws IOException {
        CompletableFuture<Void> deleted = deleteDuringAMove();

        move.cancel();

        assertThat(deleted).isCompleted();
    }

    @Test
    void deleteRecordsWaitsUntilACorruptBatchFailsTheMove() throws IOException {
        CompletableFuture<Void> deleted = deleteDuringAMove();
        broker.log(ALONE)
                .activeSegment()
                .log()
                .channel()
                .write(ByteBuffer.wrap(new byte[] {42}), broker.log(ALONE).size() - 1);

        copy();

        assertThat(deleted).isCompleted();
        assertThat(move.state()).isEqualTo(DirectoryMove.State.FAILED);
    }

    @Test
    void deleteRecordsDoesNotWaitForTheQuotaOfAMove() throws IOException {
        CompletableFuture<Void> deleted = deleteDuringAMove();
        ReplicaQuota exceeded = Fake.of(ReplicaQuota.class, Map.of("isQuotaExceeded", true));
        ReplicaAlterLogDirsThread thread = new ReplicaAlterLogDirsThread(0, exceeded, 1_000, finished -> {});

        try {
            thread.add(move);
            assertThat(deleted).succeedsWithin(Duration.ofSeconds(30));
        } finally {
            thread.close();
        }

        assertThat(futureLog.logStartOffset()).isEqualTo(2);
        assertThat(futureLog.size()).isZero();
    }

    private CompletableFuture<Void> deleteDuringAMove() throws IOException {
        beginMove(ALONE);
        broker.produce(ONE, ALONE, records("a"));
        copy();
        broker.produce(ONE, ALONE, records("b", "c"));
        CompletableFuture<Void> deleted = broker.replicas.deleteRecordsBefore(ALONE.topicPartition(), 2, false);
        assertThat(deleted).isNotDone();
        return deleted;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void copiesALogThatStartsAnywhereInABatch(long start) throws IOException {
        broker.produce(ONE, ALONE, records("a"));
        broker.produce(ONE, ALONE, records("b", "c"));
        assertThat(broker.replicas.deleteRecordsBefore(ALONE.topicPartition(), start, false))
                .isCompleted();
        beginMove(ALONE);

        copy();

        assertThat(futureLog.logEndOffset()).isEqualTo(3);
        assertThat(futureLog.logStartOffset()).isEqualTo(start);
    }

    private void beginMove(TopicIdPartition moved) throws IOException {
        partition = broker.partition(moved);
        Logs logs = partition.broker().logs();
        Uuid target = broker.directoryId(otherDirectory(moved));
        futureLog = logs.manager()
                .getOrCreateLog(moved.topicPartition(), false, true, Optional.of(moved.topicId()), Optional.of(target));
        NodeToControllerChannelManager silent =
                Fake.of(NodeToControllerChannelManager.class, (proxy, method, arguments) -> null);
        assignments = new DirectoryAssignments(
                TestBroker.ID, logs, (role, name, timeoutMs) -> silent, () -> MetadataImage.EMPTY);
        move = new DirectoryMove(partition, futureLog, logs.manager(), assignments);
    }

    private String otherDirectory(TopicIdPartition moved) {
        return home.resolve(broker.log(moved).parentDir().endsWith("0") ? "logs1" : "logs0")
                .toString();
    }

    /** Appends each letter as a batch from the leader of an epoch. */
    private void replicate(int leaderEpoch, String letters) {
        UnifiedLog log = broker.log(FOLLOWED);
        for (byte letter : letters.getBytes(StandardCharsets.UTF_8)) {
            log.appendAsFollower(batch(log.logEndOffset(), leaderEpoch, letter), EPOCH);
        }
    }

    private static MemoryRecords batch(long offset, int leaderEpoch, byte letter) {
        SimpleRecord record = new SimpleRecord(TestRecords.START_MS, new byte[] {letter});
        return MemoryRecords.withRecords(offset, Compression.NONE, leaderEpoch, record);
    }

    private void copy() {
        move.advance(new CopyBuffer(), 1_000_000, () -> {});
    }

    private String copied() throws IOException {
        StringBuilder letters = new StringBuilder();
        futureLog
                .read(futureLog.logStartOffset(), 1_000_000, FetchIsolation.LOG_END, true)
                .records
                .records()
                .forEach(record -> letters.append(StandardCharsets.UTF_8.decode(record.value())));
        return letters.toString();
    }
}
