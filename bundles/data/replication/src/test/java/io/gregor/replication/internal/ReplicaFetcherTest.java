package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.replication.internal.fetcher.FetchStatus.Condition;
import io.gregor.replication.internal.fetcher.PartitionFetchState;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions, errors, delays and the throttle of one fetcher. */
class ReplicaFetcherTest extends FetcherFixture {
    @Test
    void namesOnlyThePartitionsThatHaveMoved() {
        follow(A);
        follow(B);
        produce(B, "b");

        fetch(3);

        assertThat(wire.requests).extracting(request -> request.topics().size()).containsExactly(2, 1, 0);
        assertThat(wire.lastRequest().replicaState().replicaEpoch()).isEqualTo(11);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void goesOnAfterItsSessionWasEvicted(int slots) {
        follow(A);
        follow(B);
        fetch(2);
        wire.forgetSessions(slots);
        produce(A, "a");
        fetch(2);
        produce(B, "b");

        fetch(1);

        assertThat(content(follower, A) + content(follower, B)).isEqualTo("5a5b");
    }

    @Test
    void waitsForItsBrokerEpoch() {
        brokerEpoch = -1;
        follow(A);

        assertThat(fetcher.fetch()).isPositive();
        assertThat(wire.requests).isEmpty();
    }

    // KAFKA-10371, KAFKA-8012
    @Test
    void aPartitionThatIsDeletedDuringAFetchHarmsNoOther() {
        follow(A);
        follow(B);
        produce(A, "a");
        produce(B, "b");
        wire.whileInFlight(response -> follower.apply(noTopic(A)));

        fetch(2);

        assertThat(content(follower, B)).isEqualTo("5b");
        assertThat(wire.lastRequest().topics()).extracting("topicId").containsExactly(B.topicId());
    }

    // KAFKA-13111, KAFKA-13102
    @Test
    void aTopicThatIsCreatedAgainGetsNoRecordOfTheOldOne() {
        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), A.topicPartition());
        follow(A);
        produce(A, "a");
        wire.whileInFlight(response -> {
            leader.apply(noTopic(A), topic(again), partition(again, List.of(1, 2), List.of(1)));
            follower.apply(noTopic(A), topic(again), partition(again, List.of(1, 2), List.of(2)));
        });
        fetch(1);

        follow(again);
        produce(again, "x");
        fetch(1);

        assertThat(content(follower, again)).isEqualTo("5x");
    }

    // KAFKA-4384
    @Test
    void fetchesACorruptBatchAgainAfterADelay() {
        PartitionFetchState state = follow(A);
        follow(B);
        produce(A, "a");
        produce(B, "b");
        wire.whileInFlight(
                response -> ((MemoryRecords) first(response).records()).buffer().put(64, (byte) 99));

        fetch(2);
        assertThat(content(follower, A) + content(follower, B)).isEqualTo("5b");
        assertThat(state.status().reason()).startsWith("CORRUPT_MESSAGE");

        clock.advanceMs(20);
        fetch(1);
        assertThat(content(follower, A)).isEqualTo("5a");
        assertThat(state.status().condition()).isEqualTo(Condition.FETCHING);
    }

    @Test
    void standsAtTheDamagedBatchAndNotBeforeIt() {
        PartitionFetchState state = follow(A);
        produce(A, "abc");
        wire.whileInFlight(response -> {
            ByteBuffer bytes = ((MemoryRecords) first(response).records()).buffer();
            bytes.put(bytes.limit() - 2, (byte) 'x');
        });

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b");
        assertThat(state.status().condition()).isEqualTo(Condition.CORRUPT);
    }

    @Test
    void fetchesAgainAfterABatchWithADamagedBaseOffset() {
        follow(A);
        produce(A, "abc");
        wire.whileInFlight(
                response -> ((MemoryRecords) first(response).records()).buffer().putLong(0, 64));

        fetch(1);
        assertThat(content(follower, A)).isEmpty();
        clock.advanceMs(20);
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b 5c");
    }

    @Test
    void takesAResponseThatIsLargerThanItsSegments() {
        produce(A, "abc");
        follower.configure(A, Map.of("internal.segment.bytes", "100"));
        follow(A);

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b 5c");
        assertThat(follower.log(A).numberOfSegments()).isEqualTo(3);
    }

    @Test
    void continuesBehindTheIntactBatchesOfSuchAResponse() {
        produce(A, "abc");
        follower.configure(A, Map.of("internal.segment.bytes", "100"));
        follow(A);
        wire.whileInFlight(response -> {
            ByteBuffer bytes = ((MemoryRecords) first(response).records()).buffer();
            bytes.put(bytes.limit() - 2, (byte) 'x');
        });
        fetch(1);

        clock.advanceMs(20);
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a 5b 5c");
    }

    @Test
    void aFailedOffsetLookupDelaysOnlyItsPartition() {
        produce(A, "aa");
        produce(B, "b");
        leader.log(A).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.SegmentDeletion);
        PartitionFetchState state = follow(A);
        follow(B);
        wire.whileInFlight(response -> wire.isDown = true);

        fetch(1);

        assertThat(state.status().condition()).isEqualTo(Condition.RETRYING);
        assertThat(content(follower, B)).isEqualTo("5b");
    }

    // KAFKA-7786
    @Test
    void aFencedRequestOfThePreviousEpochFailsNothing() {
        PartitionFetchState previous = follow(A);
        leader.apply(change(A).setLeader(1));
        wire.whileInFlight(response -> {
            assertThat(first(response).errorCode()).isEqualTo(Errors.FENCED_LEADER_EPOCH.code());
            follower.apply(change(A).setLeader(2));
        });

        fetch(1);

        assertThat(previous.status().condition()).isEqualTo(Condition.FETCHING);
    }

    @Test
    void asksALeaderWithLateMetadataAgainSoon() {
        follower.apply(change(A).setLeader(2));
        follow(A);
        follow(B);
        fetch(2);
        assertThat(wire.lastRequest().maxWaitMs()).isEqualTo(20);

        leader.apply(change(A).setLeader(1));
        produce(A, "a");
        clock.advanceMs(20);
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("6a");
    }

    // KAFKA-9617
    @Test
    void takesBatchesAboveALoweredMaxMessageBytes() {
        produce(A, "a");
        follower.configure(A, Map.of("max.message.bytes", "20"));
        follow(A);

        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a");
    }

    @Test
    void triesAnUnreachableLeaderOnceASecondAndCatchesUpWhenItReturns() {
        PartitionFetchState state = follow(A);
        produce(A, "a");
        wire.isDown = true;
        run(120_000);
        assertThat(wire.requests).hasSizeBetween(120, 127);
        assertThat(state.status().condition()).isEqualTo(Condition.UNREACHABLE);

        wire.isDown = false;
        run(1_000);

        assertThat(content(follower, A)).isEqualTo("5a");
        assertThat(state.status().condition()).isEqualTo(Condition.FETCHING);
    }

    // KAFKA-15080, KAFKA-7704
    @Test
    void anIdlePartitionHasNoLagAndIsNotThrottled() {
        PartitionFetchState state = follow(A);
        assertThat(state.status().lag()).isEqualTo(-1);
        fetch(1);
        assertThat(Gauges.value("ConsumerLag", "topic=a")).isEqualTo(0L);

        exceedQuota();
        produce(A, "a");
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a");
    }

    // KAFKA-4313
    @Test
    void throttlesOnlyListedReplicasOutsideTheIsr() {
        exceedQuota();
        produce(A, "a");
        produce(B, "b");
        PartitionFetchState state = follow(A);
        follow(B);
        fetch(2);
        assertThat(content(follower, A) + content(follower, B)).isEqualTo("5b");
        assertThat(state.status().condition()).isEqualTo(Condition.THROTTLED);

        follower.apply(change(A).setIsr(List.of(2, 1)));
        follow(A);
        fetch(1);

        assertThat(content(follower, A)).isEqualTo("5a");
    }

    @Test
    void throttledPartitionsTakeTurns() {
        fetcher.close();
        openFetcher(Map.of("replica.fetch.response.max.bytes", "1"));
        quota.markThrottled(A.topic(), List.of(0));
        quota.markThrottled(B.topic(), List.of(0));
        quota.updateQuota(Quota.upperBound(1));
        produce(A, "abcd");
        produce(B, "wxyz");
        follow(A);
        follow(B);

        for (int window = 0; window < 4; window++) {
            fetch(2);
            clock.advanceMs(60_000);
        }

        assertThat(content(follower, A) + " " + content(follower, B)).isEqualTo("5a 5b 5w 5x");
    }

    // KAFKA-15510
    @Test
    void keepsItsLastEpochAfterAResponseWithoutRecords() throws IOException {
        history(leader, "5a");
        history(follower, "5a");
        wire.forgetSessions(0);
        follow(A);

        fetch(2);

        assertThat(wire.lastRequest().topics().get(0).partitions().get(0).lastFetchedEpoch())
                .isEqualTo(5);
    }

    @Test
    void reportsWhatItsOwnRetentionHasDeleted() {
        produce(A, "ab");
        follow(A);
        fetch(3);
        follower.log(A).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.SegmentDeletion);

        clock.advanceMs(10_000);
        fetch(1);

        assertThat(wire.lastRequest().topics().get(0).partitions().get(0).logStartOffset())
                .isEqualTo(1);
    }

    // KAFKA-14334
    @Test
    void completesAConsumerThatWaitsAtTheFollower() {
        ClientMetadata client = new ClientMetadata.DefaultClientMetadata(
                "rack", "c", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS, "PLAINTEXT");
        CompletableFuture<List<FetchPartitionData>> done = new CompletableFuture<>();
        follower.replicas.fetch(
                new FetchParams(-1, -1, 60_000, 1, 1_000, FetchIsolation.HIGH_WATERMARK, Optional.of(client)),
                List.of(from(A, 0)),
                done::complete);
        produce(A, "a");
        follow(A);
        assertThat(done).isNotDone();

        fetch(1);

        assertThat(values(done.getNow(List.of()).get(0))).containsExactly("a");
    }

    private void exceedQuota() {
        quota.markThrottled(A.topic(), List.of(0));
        quota.updateQuota(Quota.upperBound(1));
        quota.record(1_000_000);
    }

    private void run(long durationMs) {
        for (long passedMs = 0; passedMs <= durationMs; passedMs += 10) {
            fetcher.fetch();
            clock.advanceMs(10);
        }
    }
}
