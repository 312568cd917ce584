package io.gregor.replication.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.replication.LagCause;
import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.internal.replication.ReplicaStatus;
import io.gregor.replication.internal.fetcher.FetchStatus;
import io.gregor.replication.internal.fetcher.FetchStatus.Condition;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ReplicaProblemsTest extends StatusFixture {
    private static final ReplicaProblem DAMAGE =
            new ReplicaProblem(ReplicaProblem.Kind.DAMAGED, OptionalLong.of(500), "at offset 500", "wait");

    @Test
    void everyBrokerShowsTheProblemOfAReplicaThatIsInSync() {
        begin(List.of(1, 2), List.of(1, 2));
        report(FOLLOWER, topicId);

        for (int id : List.of(LEADER, FOLLOWER, OTHER)) {
            assertThat(partitionOn(id).replicas())
                    .extracting(ReplicaStatus::problems)
                    .containsExactly(List.of(), List.of(DAMAGE));
        }
    }

    @Test
    void problemOfADeletedTopicIsNotThatOfItsSuccessor() {
        begin(List.of(1, 2), List.of(1, 2));
        report(FOLLOWER, Uuid.randomUuid());

        assertThat(followerOn(LEADER).problems()).isEmpty();
    }

    @Test
    void followerThatEndsAtTheLeadersDamageHasThatCause() {
        begin(List.of(1, 2), List.of(1));
        report(LEADER, topicId);

        seenByLeader = new LocalReplicas.Follower(400, time.milliseconds(), 0);
        brokers.log(FOLLOWER, 40_000, 0);
        assertThat(causeOn(LEADER).kind()).isEqualTo(LagCause.Kind.BEHIND);
        brokers.log(FOLLOWER, 50_000, 0);
        assertThat(causeOn(OTHER).evidence()).startsWith("the log of leader 1 is damaged at offset 500");
    }

    @Test
    void followerInfersDamageOfALeaderThatReportsNothing() {
        begin(List.of(1, 2), List.of(1));
        seenByFollower = Optional.of(new FetchStatus(LEADER, Condition.CORRUPT, time.milliseconds(), 0, "bad CRC"));

        assertThat(causeOn(FOLLOWER))
                .returns(LagCause.Kind.LEADER_DAMAGED, LagCause::kind)
                .returns(false, LagCause::isObserved);
    }

    @Test
    void namesABrokerThatDoesNotRespondButNotOneOfKafka() {
        begin(List.of(1, 2, 3), List.of(1, 2, 3));
        responses.put(2, CompletableFuture.failedFuture(new PeerException(PeerException.Kind.UNREACHABLE, 2, "late")));
        responses.put(3, CompletableFuture.failedFuture(new PeerException(PeerException.Kind.UNSUPPORTED, 3, "Kafka")));

        assertThat(on(LEADER).partitions().unanswered()).isEqualTo(Map.of(2, "late"));
    }

    @Test
    void survivesAResponseThatIsCutOffAnywhere() {
        begin(List.of(1, 2), List.of(1, 2));
        report(FOLLOWER, topicId);
        byte[] whole = problems.get(FOLLOWER)
                .run(ReplicaProblems.OPERATION, 1, new byte[0])
                .join();

        for (int length = 1; length < whole.length; length++) {
            responses.put(FOLLOWER, CompletableFuture.completedFuture(Arrays.copyOf(whole, length)));
            assertThat(on(LEADER).partitions().unanswered()).containsOnlyKeys(FOLLOWER);
        }
    }

    @Test
    void anOnlyReplicaThatIsIncompleteIsNotAdvisedToHoldAnElection() {
        begin(List.of(FOLLOWER), List.of(FOLLOWER));
        loseRecordsAsLastLeader(FOLLOWER);

        assertThat(partitionOn(OTHER)
                        .replicas()
                        .get(0)
                        .outOfSync()
                        .orElseThrow()
                        .cause()
                        .remedy())
                .contains("replica:accept")
                .doesNotContain("UNCLEAN", "bring");
    }

    @Test
    void nobodyIsAdvisedToBringBackABrokerThatRunsWithAnIncompleteReplica() {
        begin(List.of(1, 2), List.of(1));
        loseRecordsAsLastLeader(LEADER);

        assertThat(causeOn(OTHER).remedy()).contains("UNCLEAN").doesNotContain("bring");
    }

    private void loseRecordsAsLastLeader(int brokerId) {
        apply(change().setLeader(-1).setIsr(List.of()).setEligibleLeaderReplicas(List.of(brokerId)));
        ReplicaProblem loss = new ReplicaProblem(ReplicaProblem.Kind.INCOMPLETE, OptionalLong.empty(), "", "");
        problems.get(brokerId).add(out -> out.accept(new TopicIdPartition(topicId, ORDERS), loss));
    }

    private void report(int brokerId, Uuid id) {
        problems.get(brokerId).add(out -> out.accept(new TopicIdPartition(id, ORDERS), DAMAGE));
    }

    private LagCause causeOn(int id) {
        return followerOn(id).outOfSync().orElseThrow().cause();
    }
}
