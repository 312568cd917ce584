package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.replication.internal.partition.FollowerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a follower appends and truncates around elections. */
class FollowerTruncationTest extends FetcherFixture {
    // KAFKA-18991
    @Test
    void ignoresAResponseOfAnOlderLeaderEpoch() {
        produce(A, "a");
        follow(A);
        wire.whileInFlight(response -> elect());

        fetch(1);
        assertThat(content(follower, A)).isEmpty();

        follow(A);
        fetch(1);
        assertThat(content(follower, A)).isEqualTo("5a");
    }

    // KAFKA-14704
    @Test
    void takesNoHighWatermarkFromADivergingResponse() throws IOException {
        diverge("1a 2x 2y", "1a 1b 1c");

        fetch(1);
        assertThat(content(follower, A)).isEqualTo("1a");
        assertThat(follower.log(A).highWatermark()).isZero();

        fetch(1);
        assertThat(follower.log(A).highWatermark()).isEqualTo(3);
    }

    // KAFKA-13207
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void truncatesNothingAfterBecomingLeaderOrMovingToAnotherThread(boolean leads) throws IOException {
        diverge("1a 2x", "1a 1b");
        wire.whileInFlight(response -> {
            assertThat(FetchResponse.isDivergingEpoch(first(response))).isTrue();
            if (leads) {
                follower.apply(change(A).setLeader(1));
            } else {
                FollowerLog.grant(follower.partition(A));
            }
        });

        fetch(2);

        assertThat(content(follower, A)).isEqualTo("1a 1b");
    }

    // KAFKA-13266
    @Test
    void startsWhereThePreviousFetcherWasStopped() {
        produce(A, "ab");
        FollowerLog previous = FollowerLog.grant(follower.partition(A));
        previous.append(0, batch(0, "a"), 0, 0);

        follow(A);
        assertThatThrownBy(() -> previous.append(1, batch(1, "b"), 0, 0))
                .isInstanceOf(FollowerLog.RevokedException.class);
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b");
    }

    @Test
    void aLeaderNeverTruncates() {
        assertThatThrownBy(() -> FollowerLog.grant(leader.partition(A)).truncateTo(0))
                .isInstanceOf(FollowerLog.RevokedException.class);
    }

    // KAFKA-6361
    @ParameterizedTest
    @CsvSource({"1a 3x 3y 3z, 1a 1b 2c 4d", "1a 1b 3x, 1a 2c 2d 4e", "3x 3y, 1a 2b", "1x 1y, 2a 2b 2c", "1a, 1a 1b"})
    void truncatesEpochByEpochUntilBothLogsAgree(String onLeader, String onFollower) throws IOException {
        diverge(onLeader, onFollower);

        fetch(4);

        assertThat(content(follower, A)).isEqualTo(onLeader);
        assertThat(follower.log(A).highWatermark()).isEqualTo(leader.log(A).logEndOffset());
    }

    // KAFKA-10706
    @Test
    void dropsAnEmptyEpochAtItsEnd() throws IOException {
        diverge("1a", "1a");
        follower.log(A).assignEpochStartOffset(4, 1);
        produce(A, "b");

        fetch(2);

        assertThat(content(follower, A)).isEqualTo("1a 6b");
    }

    // KAFKA-16541
    @Test
    void replacesTheEpochFileInsteadOfRewritingIt() throws IOException {
        diverge("1a 3x", "1a 2b");
        Path file = LeaderEpochCheckpointFile.newFile(follower.log(A).dir()).toPath();
        Path before = Files.createLink(home.resolve("before"), file);

        fetch(1);

        await().untilAsserted(() -> assertThat(file).hasContent("0\n1\n1 0"));
        assertThat(before).hasContent("0\n2\n1 0\n2 1");
    }

    // KAFKA-18723
    @Test
    void appendsNoRecordOfALaterEpoch() throws IOException {
        history(leader, "5a 6b");
        follow(A);

        fetch(2);

        assertThat(fetcher.fetch()).as("the delay before it asks again").isPositive();
        assertThat(content(follower, A)).isEqualTo("5a");
    }

    // KIP-101
    @Test
    void keepsRecordsAboveItsHighWatermarkUntilALeaderDisagrees() throws IOException {
        diverge("1a 1b", "1a 1b");
        wire.isDown = true;

        fetch(1);

        assertThat(follower.log(A).highWatermark()).isZero();
        assertThat(content(follower, A)).isEqualTo("1a 1b");
    }

    @Test
    void truncatesToItsHighWatermarkIfItKnowsNoEpoch() throws IOException {
        diverge("1a 2x", "1a 1b");
        follower.log(A).updateHighWatermark(1);
        follower.log(A).leaderEpochCache().clearAndFlush();

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("1a 2x");
    }

    // KAFKA-7414
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void truncatesBelowItsHighWatermarkAfterAnUncleanElection(boolean knowsEpochs) throws IOException {
        diverge("1a", "1a 1b 1c");
        follower.log(A).updateHighWatermark(3);
        if (!knowsEpochs) {
            follower.log(A).leaderEpochCache().clearAndFlush();
        }

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("1a");
        assertThat(follower.log(A).highWatermark()).isEqualTo(1);
    }

    // KAFKA-9491
    @Test
    void restartsWithStartOffsetAndHighWatermarkAtTheLeadersStart() throws IOException {
        diverge("1a 1b 1c 1d", "1a");
        deleteBefore(3);

        fetch(1);
        assertThat(follower.log(A).logStartOffset()).isEqualTo(3);
        assertThat(follower.log(A).highWatermark()).isEqualTo(3);

        fetch(1);
        assertThat(content(follower, A)).isEqualTo("1d");
    }

    // KAFKA-6975
    @Test
    void takesTheWholeBatchThatHoldsTheLeadersStart() {
        leader.produce((short) 1, A, records("a", "b", "c"));
        deleteBefore(2);
        follow(A);

        fetch(2);

        assertThat(content(follower, A)).isEqualTo("5a 5b 5c");
        assertThat(follower.log(A).logStartOffset()).isEqualTo(2);
    }

    // KAFKA-9654, KAFKA-9750
    @Test
    void aDirectoryMoveGoesOnThroughAnElection() throws IOException {
        history(follower, "1a 1b");
        String target = beginMove();
        diverge("1a 2x 2y 2z", "1c");

        fetch(2);
        finishMove(target);

        assertThat(content(follower, A)).isEqualTo("1a 2x 2y 2z");
    }

    // KAFKA-9594, KAFKA-9263, KAFKA-9087
    @Test
    void appendsToTheNewLogIfTheLogsAreSwappedDuringAFetch() {
        produce(A, "a");
        follow(A);
        fetch(1);
        String target = beginMove();
        produce(A, "b");
        wire.whileInFlight(response -> {
            finishMove(target);
            assertThat(follower.log(A).highWatermark()).isEqualTo(1);
        });

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b");
        assertThat(follower.log(A).highWatermark()).isEqualTo(2);
    }

    private String beginMove() {
        Path present = Path.of(follower.log(A).parentDir());
        String target = present.resolveSibling(present.endsWith("logs0") ? "logs1" : "logs0")
                .toString();
        follower.replicas.moves().alter(Map.of(A.topicPartition(), target));
        await().until(() -> follower.replicas.moves().moves().get(0).state().equals("ASSIGNING"));
        return target;
    }

    private void finishMove(String target) {
        await().until(() -> {
            AssignmentResponses.confirmAll(follower);
            return follower.log(A).parentDir().equals(target);
        });
    }

    private void diverge(String onLeader, String onFollower) throws IOException {
        history(leader, onLeader);
        history(follower, onFollower);
        elect();
        follow(A);
    }

    private void deleteBefore(long offset) {
        leader.log(A).maybeIncrementLogStartOffset(offset, LogStartOffsetIncrementReason.ClientRecordDeletion);
    }

    private static MemoryRecords batch(long offset, String value) {
        return MemoryRecords.withRecords(offset, Compression.NONE, 5, new SimpleRecord(Utils.utf8(value)));
    }
}
