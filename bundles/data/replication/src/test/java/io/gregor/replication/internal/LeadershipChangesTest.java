package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.KnownLeader;
import io.gregor.testing.Fake;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeadershipChangesTest extends ReplicaManagerFixture {
    @Test
    void followerRefusesAppendsAndReportsItsLeader() {
        assertThat(broker.produceError(ONE, FOLLOWED, records("a"))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(broker.replicas.leader(FOLLOWED.topicPartition())).isEqualTo(new KnownLeader(2, 5));
        assertThat(broker.replicas.log(FOLLOWED.topicPartition())).isPresent();
        assertThat(broker.replicas.isLeader(FOLLOWED.topicPartition())).isFalse();
    }

    @Test
    void leaderThatStepsDownCompletesDelayedProduces() {
        List<TopicPartition> stepped = new ArrayList<>();
        broker.replicas.watch(SHARED.topicPartition(), new PartitionListener() {
            @Override
            public void onBecomingFollower(TopicPartition partition) {
                stepped.add(partition);
            }
        });
        CompletableFuture<List<PartitionResponse>> produced = broker.produceLater(ALL, 60_000, SHARED, records("a"));

        broker.apply(change(SHARED).setLeader(2));

        assertThat(produced).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(stepped).containsExactly(SHARED.topicPartition());
    }

    @Test
    void staleMetadataChangesNothing() {
        broker.apply(change(ALONE).setLeader(1));
        Uuid id = ALONE.topicId();

        broker.apply(partition(ALONE, List.of(1, 2), List.of(2)).setTopicId(id));

        assertThat(broker.replicas.leader(ALONE.topicPartition())).isEqualTo(new KnownLeader(1, 6));
    }

    @Test
    void topicThatIsMadeAgainStartsEmpty() {
        broker.produce(ONE, ALONE, records("a"));
        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), ALONE.topicPartition());

        broker.apply(noTopic(ALONE));
        broker.apply(topic(again), partition(again, List.of(1), List.of(1)));

        assertThat(broker.fetch(from(again, 0)).highWatermark).isZero();
        assertThat(broker.produceError(ONE, ALONE, records("a"))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void snapshotDeletesTheReplicasThatHaveMovedAway() {
        broker.produce(ONE, ALONE, records("kept"));
        LogManager logs = broker.partition(ALONE).broker().logs().manager();

        broker.loadSnapshot(
                topic(ALONE),
                partition(ALONE, List.of(1), List.of(1)),
                topic(SHARED),
                partition(SHARED, List.of(2), List.of(2)).setLeaderEpoch(6).setPartitionEpoch(9),
                topic(FOLLOWED),
                partition(FOLLOWED, List.of(2), List.of(2)).setPartitionEpoch(9));

        assertThat(broker.produceError(ONE, SHARED, records("a"))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(logs.allLogs()).extracting(log -> log.topicPartition()).containsExactly(ALONE.topicPartition());
        assertThat(broker.fetch(from(ALONE, 0)).highWatermark).isEqualTo(1);
    }

    @Test
    void partitionsOfAFailedDirectoryAreOffline() {
        String parent =
                broker.replicas.log(ALONE.topicPartition()).orElseThrow().parentDir();
        CompletableFuture<List<FetchPartitionData>> waiting = broker.fetchLater(60_000, 1, from(ALONE, 0));

        broker.failDirectory(parent.endsWith("0") ? 0 : 1);

        assertThat(waiting).isCompletedWithValueMatching(all -> all.get(0).error == Errors.KAFKA_STORAGE_ERROR);
        assertThat(broker.produceError(ONE, ALONE, records("a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void sendsDirectoryAssignmentsToTheController() {
        AssignReplicasToDirsRequest sent = (AssignReplicasToDirsRequest)
                broker.sent(AssignReplicasToDirsRequest.class).request();

        assertThat(sent.data().brokerId()).isEqualTo(TestBroker.ID);
        assertThat(sent.data().directories())
                .flatExtracting(directory -> directory.topics())
                .extracting(topic -> topic.topicId())
                .containsExactlyInAnyOrder(ALONE.topicId(), SHARED.topicId(), FOLLOWED.topicId());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void nextLeaderEpochRetriesAChangeThatFailedWithoutAStorageError(int leader) throws IOException {
        broker.apply(MetadataRecords.noTopic(FOLLOWED));
        TopicIdPartition blocked = new TopicIdPartition(Uuid.randomUuid(), 0, "blocked");
        LogManager logs = broker.partition(ALONE).broker().logs().manager();
        logs.getOrCreateLog(blocked.topicPartition(), true, false, Optional.of(Uuid.randomUuid()), Optional.empty());
        broker.apply(topic(blocked), partition(blocked, List.of(1, 2), List.of(leader)));
        assertThat(broker.produceError(ONE, blocked, records("a"))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(Gauges.value("ReplicaFetcherManager", "FailedPartitionsCount"))
                .isEqualTo(1);
        logs.asyncDelete(blocked.topicPartition(), false, false, false);

        broker.apply(change(blocked).setLeader(leader));

        assertThat(broker.replicas.log(blocked.topicPartition())).isPresent();
        assertThat(broker.replicas.isLeader(blocked.topicPartition())).isEqualTo(leader == TestBroker.ID);
        assertThat(Gauges.value("ReplicaFetcherManager", "FailedPartitionsCount"))
                .as("broker 2 has no address")
                .isEqualTo(leader == TestBroker.ID ? 0 : 1);
        assertThat(broker.partition(blocked).hasFailed()).isFalse();
    }

    @Test
    void partitionAssignedToAFailedDirectoryStaysOffline() {
        TopicIdPartition lost = new TopicIdPartition(Uuid.randomUuid(), 0, "lost");
        Uuid directory = broker.directoryId(home.resolve("logs0").toString());
        broker.failDirectory(0);
        broker.apply(topic(lost), partition(lost, List.of(1), List.of(1)).setDirectories(List.of(directory)));

        broker.apply(change(lost).setLeader(1));

        assertThat(broker.produceError(ONE, lost, records("a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void metersOfATopicWithoutAReplicaHereGoWithIt() {
        TopicIdPartition elsewhere = new TopicIdPartition(Uuid.randomUuid(), 0, "elsewhere");
        broker.apply(topic(elsewhere), partition(elsewhere, List.of(2), List.of(2)));
        broker.produce(ONE, elsewhere, records("a"));
        assertThat(broker.replicas.topicStats().isTopicStatsExisted("elsewhere"))
                .isTrue();

        broker.apply(noTopic(elsewhere));

        assertThat(broker.replicas.topicStats().isTopicStatsExisted("elsewhere"))
                .isFalse();
    }

    @Test
    void failingListenerHarmsNeitherThePartitionNorOtherListeners() {
        List<String> calls = new ArrayList<>();
        PartitionListener failing = Fake.of(PartitionListener.class, (proxy, method, arguments) -> {
            calls.add(method.getName());
            throw new IllegalStateException("broken listener");
        });
        broker.replicas.watch(SHARED.topicPartition(), failing);
        broker.replicas.watch(SHARED.topicPartition(), failing);

        broker.apply(change(SHARED).setLeader(2));
        assertThat(broker.replicas.log(SHARED.topicPartition())).isPresent();

        broker.apply(noTopic(SHARED));
        assertThat(calls).containsExactly("onBecomingFollower", "onBecomingFollower", "onDeleted", "onDeleted");
    }
}
