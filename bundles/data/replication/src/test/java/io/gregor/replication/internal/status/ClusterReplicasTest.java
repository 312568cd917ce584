package io.gregor.replication.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.PartitionStatus.State;
import io.gregor.internal.replication.ReplicaStatus;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class ClusterReplicasTest extends StatusFixture {
    private static final List<Integer> ALL = List.of(LEADER, FOLLOWER, OTHER);
    private static final List<Integer> WITHOUT_FOLLOWER = List.of(LEADER, OTHER);

    @Test
    void healthyClusterIsListedWithoutAConnection() {
        begin(ALL, ALL);

        assertThat(partitionOn(OTHER).state()).isEqualTo(State.OK);
        assertThat(on(OTHER).reassignments().rows()).isEmpty();
        assertThat(brokers.opened).isZero();
    }

    @Test
    void onePartitionHasSizesAndLagAlsoInsideTheIsr() {
        begin(ALL, ALL);
        brokers.log(LEADER, 1000, 0);
        brokers.log(FOLLOWER, 700, 0);

        ReplicaStatus follower =
                on(OTHER).partition(ORDERS).rows().get(0).replicas().get(1);

        assertThat(follower.bytes()).hasValue(700);
        assertThat(follower.lag()).hasValue(3);
        assertThat(follower.directory()).hasValue("/data/2");
        assertThat(on(OTHER).partition(new TopicPartition("orders", 1)).rows()).isEmpty();
    }

    @Test
    void minIsrIsTheTopicsElseTheClustersAndAtMostTheReplicas() {
        begin(ALL, WITHOUT_FOLLOWER);
        assertThat(partitionOn(OTHER).state()).isEqualTo(State.UNDER_REPLICATED);

        apply(setting(ConfigResource.Type.BROKER, "", "min.insync.replicas", "5"));
        assertThat(partitionOn(OTHER).minIsr()).isEqualTo(3);
        assertThat(partitionOn(OTHER).state()).isEqualTo(State.UNDER_MIN_ISR);

        apply(setting(ConfigResource.Type.TOPIC, "orders", "min.insync.replicas", "2"));
        assertThat(partitionOn(OTHER).state()).isEqualTo(State.UNDER_REPLICATED);
    }

    @Test
    void timeOutOfSyncCountsFromTheLatestShrinkAndOutlastsElections() {
        begin(ALL, WITHOUT_FOLLOWER);
        time.sleep(60_000);
        assertThat(followerOn(OTHER).outOfSync().orElseThrow().isLonger()).isTrue();

        apply(change().setIsr(ALL));
        apply(change().setIsr(WITHOUT_FOLLOWER));
        time.sleep(7_000);
        apply(change().setLeader(OTHER));

        ReplicaStatus.OutOfSync out = followerOn(OTHER).outOfSync().orElseThrow();
        assertThat(out.durationMs()).isEqualTo(7_000);
        assertThat(out.isLonger()).isFalse();
    }

    @Test
    void fencedBrokerIsNotAskedAndOnlyItsLeaderKnowsItsLag() {
        begin(ALL, WITHOUT_FOLLOWER);
        apply(broker(FOLLOWER).setFenced(true));
        brokers.log(LEADER, 1000, 0);
        seenByLeader = new LocalReplicas.Follower(4, 1, 0);

        assertThat(followerOn(LEADER).lag()).hasValue(6);
        assertThat(followerOn(OTHER).lag()).isEmpty();
        assertThat(brokers.asked).containsOnly(LEADER, OTHER);
    }

    @Test
    void brokersWithoutAResponseAreNamedAfterTwoSeconds() {
        begin(ALL, WITHOUT_FOLLOWER);
        brokers.silent.add(LEADER);
        brokers.refusing.add(FOLLOWER);
        brokers.denying.add(OTHER);
        long startMs = time.milliseconds();

        assertThat(on(OTHER).partitions().unanswered())
                .containsEntry(LEADER, "no response within 2000 ms from broker1:9092")
                .containsEntry(FOLLOWER, "cannot connect to broker2:9092")
                .containsEntry(OTHER, "DescribeLogDirs returned CLUSTER_AUTHORIZATION_FAILED");
        assertThat(time.milliseconds() - startMs).isEqualTo(2_000);
        assertThat(brokers.closed).isEqualTo(brokers.opened).isOne();
    }
}
