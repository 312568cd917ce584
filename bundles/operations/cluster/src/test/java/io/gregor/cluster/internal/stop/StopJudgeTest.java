package io.gregor.cluster.internal.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.Readiness.Phase;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.testing.ManualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers 1 to 3 share a partition, and 7 to 9 are only controllers. */
class StopJudgeTest {
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    private final ManualTime time = new ManualTime();
    private final Map<Integer, Node> nodes = new HashMap<>();
    private final Set<Integer> dead = new HashSet<>();
    private final Set<Integer> older = new HashSet<>();
    private List<Integer> voters = List.of(7, 8, 9);
    private int minIsr = 2;
    private int partitions = 1;
    private long starts;

    @Test
    void lookingHoldsUpNobody() {
        assertThat(node(1).judge.cost().obstacles()).isEmpty();
        assertThat(reserve(2)).isEmpty();
    }

    @Test
    void reservationHoldsUpOthersUntilItExpires() {
        minIsr = 1;
        assertThat(reserve(1)).isEmpty();
        assertThat(reserve(1)).as("again").isEmpty();
        time.sleep(StopJudge.RESERVATION_MS - 1);
        assertThat(List.of(2, 7)).allSatisfy(id -> assertThat(reserve(id)).contains("nodes=[1] are about to stop"));
        time.sleep(1);
        assertThat(node(2).judge.cost().obstacles()).isEmpty();
        assertThat(reserve(7)).isEmpty();
    }

    @Test
    void reservationOutlivesTheControllersButNotItsNode() {
        reserve(1);
        voters.forEach(nodes::remove);
        assertThat(reserve(2)).contains("nodes=[1]");
        nodes.remove(1);
        assertThat(reserve(2)).isEmpty();
        nodes.remove(2);
        assertThat(reserve(7)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7})
    void nodeThatAsksWhileAnotherDecidesIsNotLetGo(int rival) {
        List<String> answers = new ArrayList<>();
        node(2).afterClaimRound = () -> answers.add(reserve(rival));
        assertThat(reserve(2)).isEmpty();
        assertThat(answers).singleElement().asString().contains("nodes=[2]");
    }

    @Test
    void nodeThatIsOvertakenAfterItsLookIsNotLetGo() {
        node(1).afterLookRound = () -> assertThat(reserve(2)).isEmpty();
        assertThat(reserve(1)).contains("nodes=[2]");
        assertThat(node(1).judge.intent(3, false)).isEqualTo(StopIntent.STAYS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void ofTwoThatSeeEachOtherAskingTheLowerIdGoes(int rival) {
        node(2).afterLookRound = () -> node(2).heard.put(rival, StopIntent.ASKS);
        node(2).afterClaimRound = node(2).heard::clear;
        assertThat(reserve(2).isEmpty()).isEqualTo(rival > 2);
    }

    @Test
    void rivalThatNeverDecidesEndsTheWait() {
        node(2).afterLookRound = () -> node(2).heard.put(3, StopIntent.ASKS);
        assertThat(reserve(2)).contains("nodes=[3]");
    }

    @ParameterizedTest
    @EnumSource(names = {"STARTING", "FENCED", "DRAINING", "STOPPING"})
    void replicaThatIsStillInTheIsrDoesNotCountWhileItsNodeIs(Phase phase) {
        node(3).phase = phase;
        assertThat(reserve(1)).contains("under min ISR until brokers=[3]");
        assertThat(reserve(7)).as("beside a broker that has to wait").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void silentMemberOfAnIsrIsAnObstacle(int needed) {
        minIsr = needed;
        dead.add(3);
        assertThat(reserve(1)).contains("node 3 shows no sign of life");
    }

    @Test
    void voterThatHasJustDiedHoldsUpOnlyVoters() {
        dead.add(9);
        assertThat(reserve(8)).contains("node 9 shows no sign of life", "voters=[9]");
        assertThat(reserve(1)).isEmpty();
    }

    @Test
    void controllerMustAnswerAndHaveItsMajority() {
        dead.addAll(List.of(8, 9));
        assertThat(reserve(1)).contains("no majority");
        dead.add(7);
        assertThat(reserve(1)).contains("no controller answers");
    }

    @Test
    void staleMetadataDecidesNothing() {
        node(1).appliedOffset--;
        assertThat(reserve(1)).contains("metadata is behind");
    }

    @Test
    void onlyVoterGoesAndNamesTheLoss() {
        voters = List.of(7);
        assertThat(reserve(7)).isEmpty();
        assertThat(node(7).judge.cost().losses()).singleElement().asString().contains("no controller meanwhile");
    }

    @Test
    void olderControllersBringAWarningAndBrokersStillTakeTurns() {
        older.addAll(voters);
        assertThat(node(1).judge.reserve().warnings())
                .singleElement()
                .asString()
                .contains("nodes=[7, 8, 9]");
        assertThat(reserve(2)).contains("nodes=[1]");
    }

    @Test
    void answerStaysShortForManyPartitions() {
        partitions = 200_000;
        assertThat(reserve(1)).isEmpty();
        dead.add(3);
        assertThat(reserve(1)).contains("partitions=200000").hasSizeLessThan(200);
    }

    private String reserve(int id) {
        return String.join("; ", node(id).judge.reserve().obstacles());
    }

    private Node node(int id) {
        return nodes.computeIfAbsent(id, Node::new);
    }

    private final class Node implements StopJudge.Cluster {
        final int id;
        final long epoch = starts++;
        final StopJudge judge;
        final Map<Integer, StopIntent> heard = new HashMap<>();
        final long bornMs = time.milliseconds();
        Phase phase = Phase.READY;
        long appliedOffset = 99;
        Runnable afterLookRound = () -> {};
        Runnable afterClaimRound = () -> {};

        Node(int id) {
            this.id = id;
            judge = new StopJudge(id, this, time);
        }

        @Override
        public Neighbours ask(boolean isReserving) {
            Set<Integer> others = new HashSet<>(voters);
            others.addAll(BROKERS.contains(id) ? BROKERS : List.of());
            others.remove(id);
            Map<Integer, StopIntent> intents = new HashMap<>(heard);
            Map<Integer, String> silent = new HashMap<>();
            for (int other : others) {
                if (dead.contains(other)) {
                    silent.put(other, "no response");
                } else {
                    intents.putIfAbsent(
                            other,
                            older.contains(other)
                                    ? StopIntent.STAYS
                                    : node(other).judge.intent(id, isReserving));
                }
            }
            (isReserving ? afterClaimRound : afterLookRound).run();
            return new Neighbours(intents, silent, older, Set.of());
        }

        @Override
        public PartitionData quorum() {
            if (dead.containsAll(voters)) {
                throw new IllegalStateException("no controller answers");
            }
            return new PartitionData()
                    .setHighWatermark(100)
                    .setCurrentVoters(voters.stream().map(this::voter).toList());
        }

        private ReplicaState voter(int voter) {
            long fetchedMs = dead.contains(voter) ? bornMs - 1 : time.milliseconds();
            return new ReplicaState()
                    .setReplicaId(voter)
                    .setLastFetchTimestamp(fetchedMs)
                    .setLastCaughtUpTimestamp(fetchedMs);
        }

        @Override
        public long appliedOffset() {
            return appliedOffset;
        }

        @Override
        public List<PartitionStatus> partitions() {
            var registration = new PartitionRegistration(
                    new PartitionRecord().setReplicas(BROKERS).setIsr(BROKERS));
            return Collections.nCopies(
                    partitions, new PartitionStatus(new TopicPartition("orders", 0), registration, minIsr, List.of()));
        }

        @Override
        public OptionalLong epochOutOfReach(int broker) {
            return BROKERS.contains(broker) && !BROKERS.contains(id)
                    ? OptionalLong.of(node(broker).epoch)
                    : OptionalLong.empty();
        }

        @Override
        public Phase phase() {
            return phase;
        }
    }
}
