package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.replication.internal.TestBroker.ControllerRequest;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AlterPartitionResponseData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionResponseData.TopicData;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.replica.ReplicaState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowersTest {
    private static final short ALL = -1;
    private static final short ONE = 1;
    private static final long EPOCH = 21;
    private static final TopicIdPartition SHARED = new TopicIdPartition(Uuid.randomUuid(), 0, "shared");

    @TempDir
    Path home;

    private TestBroker leader(Map<String, String> settings, Integer... isr) throws Exception {
        return new TestBroker(
                home,
                1,
                settings,
                MetadataRecords.broker(1, 11),
                MetadataRecords.broker(2, EPOCH),
                topic(SHARED),
                partition(SHARED, List.of(1, 2), List.of(isr)));
    }

    @Test
    void recordsAreAcknowledgedWhenTheFollowerHasThem() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1, 2)) {
            CompletableFuture<List<PartitionResponse>> produced =
                    broker.produceLater(ALL, 60_000, SHARED, records("a"));

            assertThat(values(broker.follow(2, EPOCH, SHARED, 0))).containsExactly("a");
            assertThat(produced).isNotDone();
            assertThat(broker.fetch(from(SHARED, 0)).highWatermark).isZero();

            broker.follow(2, EPOCH, SHARED, 1);
            assertThat(produced).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NONE);
            assertThat(broker.fetch(from(SHARED, 0)).highWatermark).isEqualTo(1);
        }
    }

    @Test
    void caughtUpFollowerIsProposedAndJoinsTheMaximalIsr() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            broker.produce(ALL, SHARED, records("a"));

            broker.follow(2, EPOCH, SHARED, 1);

            assertThat(proposed(broker.sent(AlterPartitionRequest.class)))
                    .containsExactly(
                            new BrokerState().setBrokerId(1).setBrokerEpoch(11),
                            new BrokerState().setBrokerId(2).setBrokerEpoch(EPOCH));
            assertThat(broker.produceLater(ALL, 60_000, SHARED, records("b"))).isNotDone();
        }
    }

    @Test
    void followerOfAnotherIncarnationIsNotProposed() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            broker.produce(ALL, SHARED, records("a"));

            assertThat(broker.follow(2, EPOCH - 1, SHARED, 1).error).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            assertThat(broker.toController).noneMatch(sent -> sent.request() instanceof AlterPartitionRequest);
        }
    }

    // KAFKA-13091
    @Test
    void laggingFollowerStaysInTheIsrUntilTheControllerConfirms() throws Exception {
        try (TestBroker broker = leader(Map.of("replica.lag.time.max.ms", "50"), 1, 2)) {
            CompletableFuture<List<PartitionResponse>> produced =
                    broker.produceLater(ALL, 60_000, SHARED, records("a"));

            ControllerRequest request = broker.sent(AlterPartitionRequest.class);
            assertThat(proposed(request)).extracting(BrokerState::brokerId).containsExactly(1);
            assertThat(produced).isNotDone();

            request.respond(confirmation(List.of(1), 8));
            assertThat(produced).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NONE);
        }
    }

    @Test
    void unknownFollowerGetsARetriableError() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            assertThat(broker.follow(3, EPOCH, SHARED, 0).error).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        }
    }

    @Test
    void fetchFromAnEarlierLeadershipDoesNotAdvanceTheHighWatermark() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1, 2)) {
            broker.produce(ONE, SHARED, records("a"));
            InterleavingLock.afterNextRead(broker.partition(SHARED), () -> resignAndLeadAgain(broker));

            broker.follow(2, EPOCH, SHARED, 1);

            assertThat(broker.log(SHARED).highWatermark()).isZero();
        }
    }

    @Test
    void fetchFromAnEarlierLeadershipDoesNotExpandTheIsr() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            InterleavingLock.afterNextRead(broker.partition(SHARED), () -> resignAndLeadAgain(broker));

            broker.follow(2, EPOCH, SHARED, 0);

            assertThat(broker.partition(SHARED).replicas().maximalIsr()).containsExactly(1);
        }
    }

    @Test
    void fetchFromAnEarlierAssignmentDoesNotExpandTheIsr() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            InterleavingLock.afterNextRead(broker.partition(SHARED), () -> {
                broker.apply(reassign(1));
                broker.apply(reassign(1, 2));
            });

            broker.follow(2, EPOCH, SHARED, 0);

            assertThat(broker.partition(SHARED).replicas().maximalIsr()).containsExactly(1);
        }
    }

    @Test
    void slowReadDoesNotMakeAFollowerLookCaughtUpLater() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1, 2)) {
            AtomicLong readMs = new AtomicLong();
            InterleavingLock.afterNextRead(broker.partition(SHARED), () -> {
                readMs.set(Time.SYSTEM.milliseconds());
                await().until(() -> Time.SYSTEM.milliseconds() > readMs.get());
            });

            broker.follow(2, EPOCH, SHARED, 0);

            ReplicaState follower =
                    broker.partition(SHARED).replicas().remote(2).stateSnapshot();
            assertThat(follower.lastCaughtUpTimeMs()).isBetween(1L, readMs.get());
            assertThat(follower.lastFetchTimeMs()).isBetween(1L, readMs.get());
        }
    }

    // KAFKA-19996
    @ParameterizedTest
    @CsvSource({"1, 0, false", "1, 2, true", "2, 0, false", "2, 1, false", "2, 2, true", "3, 0, false"})
    void underMinIsrOnlyACaughtUpFollowerJoins(int minIsr, long offset, boolean joins) throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            broker.configure(SHARED, Map.of("min.insync.replicas", "2"));
            broker.produce(ONE, SHARED, records("a", "b"));
            broker.configure(SHARED, Map.of("min.insync.replicas", Integer.toString(minIsr)));

            broker.follow(2, EPOCH, SHARED, offset);

            assertThat(broker.partition(SHARED).replicas().maximalIsr().contains(2))
                    .isEqualTo(joins);
        }
    }

    @Test
    void underMinIsrAFollowerThatKeepsUpWithAppendsJoins() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1)) {
            broker.configure(SHARED, Map.of("min.insync.replicas", "2"));
            broker.produce(ONE, SHARED, records("a"));
            broker.follow(2, EPOCH, SHARED, 0);
            broker.produce(ONE, SHARED, records("b"));

            broker.follow(2, EPOCH, SHARED, 1);

            assertThat(broker.partition(SHARED).replicas().maximalIsr()).containsExactlyInAnyOrder(1, 2);
        }
    }

    @Test
    void replicasCountOmitsAddingReplicasButNotRemovingOnes() throws Exception {
        try (TestBroker broker = leader(Map.of(), 1, 2)) {
            broker.apply(reassign(1, 2, 3, 4).setAddingReplicas(List.of(3, 4)).setRemovingReplicas(List.of(2)));
            assertThat(Gauges.value("name=ReplicasCount", "topic=shared")).isEqualTo(2);

            broker.apply(reassign(1, 3, 4).setAddingReplicas(List.of()).setRemovingReplicas(List.of()));
            assertThat(Gauges.value("name=ReplicasCount", "topic=shared")).isEqualTo(3);
        }
    }

    private static void resignAndLeadAgain(TestBroker broker) {
        broker.apply(change(SHARED).setLeader(2));
        broker.apply(change(SHARED).setLeader(1));
    }

    private static PartitionChangeRecord reassign(Integer... replicas) {
        return change(SHARED)
                .setReplicas(List.of(replicas))
                .setDirectories(Collections.nCopies(replicas.length, Uuid.ZERO_UUID));
    }

    private static List<BrokerState> proposed(ControllerRequest request) {
        AlterPartitionRequestData data = ((AlterPartitionRequest) request.request()).data();
        return data.topics().get(0).partitions().get(0).newIsrWithEpochs();
    }

    private static AlterPartitionResponse confirmation(List<Integer> isr, int partitionEpoch) {
        PartitionData partition = new PartitionData()
                .setPartitionIndex(0)
                .setLeaderId(1)
                .setLeaderEpoch(5)
                .setIsr(isr)
                .setPartitionEpoch(partitionEpoch);
        TopicData topic = new TopicData().setTopicId(SHARED.topicId()).setPartitions(List.of(partition));
        return new AlterPartitionResponse(new AlterPartitionResponseData().setTopics(List.of(topic)));
    }
}
