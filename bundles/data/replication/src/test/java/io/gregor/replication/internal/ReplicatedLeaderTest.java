package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicatedLeaderTest extends LeaderFixture {
    private FetchPartitionData followAfterEpoch(long offset, int lastFetchedEpoch) {
        var request = new FetchRequest.PartitionData(
                FIRST.topicId(), offset, 0, MAX_BYTES, Optional.empty(), Optional.of(lastFetchedEpoch));
        return completed(fetch(follower(2, LONG_WAIT_MS), new PartitionFetch(FIRST, request)));
    }

    private void replicateUpTo(long offset) {
        fetch(follower(2, 0), from(FIRST, offset));
        fetch(follower(3, 0), from(FIRST, offset));
    }

    private static PartitionChangeRecord reassign(Integer... replicas) {
        return change(FIRST)
                .setReplicas(List.of(replicas))
                .setDirectories(Collections.nCopies(replicas.length, Uuid.ZERO_UUID));
    }

    // KAFKA-9196
    @Test
    void segmentThatStartsAtTheHighWatermarkShowsNoUncommittedRecord() throws IOException {
        append("a");
        replicateUpTo(1);
        broker.log(FIRST).roll();
        append("b");
        replicateUpTo(1);

        var waiting = broker.fetchLater(LONG_WAIT_MS, 1, from(FIRST, 1));

        assertThat(values(broker.fetch(from(FIRST, 0)))).containsExactly("a");
        assertThat(waiting).isNotDone();
        replicateUpTo(2);
        assertThat(values(completed(waiting).get(0))).containsExactly("b");
    }

    // KAFKA-12996
    @Test
    void divergingFetchBelowTheLogStartIsOutOfRange() {
        append("a", "b", "c");
        broker.apply(change(FIRST).setLeader(2));
        broker.apply(change(FIRST).setLeader(1));
        replicateUpTo(3);
        broker.log(FIRST).maybeIncrementLogStartOffset(2, LogStartOffsetIncrementReason.ClientRecordDeletion);

        assertThat(followAfterEpoch(2, LEADER_EPOCH + 1).divergingEpoch).isPresent();
        assertThat(followAfterEpoch(1, LEADER_EPOCH + 1).error).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    // KAFKA-8400
    @Test
    void failedReadDoesNotChangeTheFollowersOffset() {
        follow(2, 0);

        assertThat(follow(2, 7).error).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(known(2).logEndOffset()).isZero();
    }

    // KAFKA-13141
    @Test
    void divergingReadDoesNotChangeTheFollowersOffset() {
        append("a");
        follow(2, 0);
        follow(3, 1);

        assertThat(followAfterEpoch(2, LEADER_EPOCH)
                        .divergingEpoch
                        .orElseThrow()
                        .endOffset())
                .isEqualTo(1);
        assertThat(known(2).logEndOffset()).isZero();
        assertThat(highWatermark()).isZero();
    }

    // KAFKA-15583
    @Test
    void highWatermarkStandsUnderMinIsrWhichIsAtMostTheNumberOfReplicas() {
        broker.configure(FIRST, Map.of("min.insync.replicas", "9"));
        setIsr(1, 2);

        append("a");
        replicateUpTo(1);

        assertThat(appendForAll("b")).isCompletedWithValue(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(values(broker.fetch(from(FIRST, 0)))).isEmpty();
        setIsr(1, 2, 3);
        assertThat(values(broker.fetch(from(FIRST, 0)))).containsExactly("a");
    }

    @Test
    void loweredMinIsrReleasesTheHighWatermark() {
        broker.configure(FIRST, Map.of("min.insync.replicas", "2"));
        var produced = appendForAll("a");
        setIsr(1);
        assertThat(produced).isNotDone();

        broker.configure(FIRST, Map.of("min.insync.replicas", "1"));

        assertThat(produced).isCompletedWithValue(Errors.NONE);
    }

    // KAFKA-10301, KAFKA-15218
    @Test
    void followersKeepTheirStateWhenReplicasChangeDuringAFetch() throws Exception {
        var produced = appendForAll("a");
        follow(2, 1);
        InterleavingLock.afterNextRead(broker.partition(FIRST), () -> broker.apply(reassign(4, 3, 2, 1)));

        assertThat(follow(3, 1).error).isEqualTo(Errors.NONE);
        assertThat(produced).isCompletedWithValue(Errors.NONE);
    }

    // KAFKA-13837, KAFKA-14078
    @ParameterizedTest
    @CsvSource({"4, FENCED_LEADER_EPOCH", "5, UNKNOWN_LEADER_EPOCH", ", NOT_LEADER_OR_FOLLOWER"})
    void brokerWithoutAReplicaGetsAnErrorAndEpochErrorsComeFirst(Integer epoch, Errors error) {
        assertThat(completed(fetch(follower(9, LONG_WAIT_MS), from(FIRST, 0, Optional.ofNullable(epoch)))).error)
                .isEqualTo(error);
    }

    // KAFKA-9198
    @Test
    void replicaThatMovesAwayCompletesProducersAndConsumers() {
        var produced = appendForAll("a");
        var consumed = broker.fetchLater(LONG_WAIT_MS, 1, from(FIRST, 0));

        broker.apply(reassign(2, 3).setIsr(List.of(2, 3)).setLeader(2));

        assertThat(produced).isCompletedWithValue(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(completed(consumed).get(0).error).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    // KAFKA-17240
    @Test
    void operationThatThrowsDoesNotKeepOthersWaiting() {
        broker.replicas.append(
                ALL,
                LONG_WAIT_MS,
                false,
                AppendOrigin.CLIENT,
                List.of(new PartitionRecords(FIRST, records("a"))),
                TestBroker.LOCAL,
                ReplicatedLeaderTest::broken);
        FetchParams consumer =
                new FetchParams(-1, -1, LONG_WAIT_MS, 1, MAX_BYTES, FetchIsolation.HIGH_WATERMARK, Optional.empty());
        broker.replicas.fetch(consumer, List.of(from(FIRST, 0)), ReplicatedLeaderTest::broken);
        broker.replicas.whenVisible(ReplicatedLeaderTest::broken);
        var produced = appendForAll("b");
        var consumed = fetch(consumer, from(FIRST, 0));
        follow(2, 2);

        assertThat(follow(3, 2).error).isEqualTo(Errors.NONE);
        assertThat(produced).isCompletedWithValue(Errors.NONE);
        assertThat(values(completed(consumed))).containsExactly("a", "b");
    }

    private static void broken(Object result) {
        throw new IllegalStateException("cannot take " + result);
    }

    @Test
    void appendIsNotAcknowledgedAfterAnotherBrokerHasLed() throws Exception {
        InterleavingLock.afterNextRead(broker.partition(FIRST), () -> {
            broker.apply(change(FIRST).setLeader(2));
            broker.log(FIRST).truncateTo(0);
            broker.apply(change(FIRST).setLeader(1));
            append("other");
            replicateUpTo(1);
        });

        assertThat(appendForAll("lost")).isCompletedWithValue(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void appendIsAcknowledgedInALaterEpochOfTheSameLeader() {
        var produced = appendForAll("a");
        broker.apply(change(FIRST).setLeader(1));

        replicateUpTo(1);

        assertThat(produced).isCompletedWithValue(Errors.NONE);
    }

    @Test
    void replicaLearnsTheLogEndWhileANewLeadersHighWatermarkLags() {
        append("a");
        broker.apply(change(FIRST).setLeader(1));

        assertThat(broker.replicas
                        .offsetForTimestamp(
                                FIRST.topicPartition(),
                                ListOffsetsRequest.LATEST_TIMESTAMP,
                                FetchIsolation.LOG_END,
                                LEADER_EPOCH + 1,
                                true)
                        .offset())
                .isEqualTo(1);
        assertThat(broker.replicas
                        .endOfEpoch(FIRST.topicPartition(), LEADER_EPOCH + 1, LEADER_EPOCH)
                        .endOffset())
                .isEqualTo(1);
    }

    @Test
    void followerDescribesItsProducers() {
        broker.produce(ONE, FIRST, TestRecords.idempotent(42, 0, "a"));
        broker.apply(change(FIRST).setLeader(2));

        assertThat(broker.replicas.activeProducers(FIRST.topicPartition()).activeProducers())
                .hasSize(1);
    }
}
