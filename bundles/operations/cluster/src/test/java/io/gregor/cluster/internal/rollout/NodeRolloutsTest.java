package io.gregor.cluster.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRolloutsTest {
    private static final Runnable REFUSE = () -> {
        throw new IllegalArgumentException("no");
    };

    private final SimulatedCluster cluster = new SimulatedCluster();

    @Test
    void goodChangeReachesOneNodeAfterTheOtherAndLeavesNothingBehind() {
        assertThat(cluster.rollOut()).isEqualTo("rolled out: a=b nodes=1,2,3,9");
        assertThat(cluster.nodes.values())
                .extracting(node -> node.secondsWithChange)
                .containsExactly(20, 40, 30, 10);

        cluster.pass(Participant.LEASE_MS);
        assertThat(cluster.nodes.values()).allMatch(node -> node.has && node.filters == 0);
        assertThat(cluster.node(3).journal)
                .extracting(entry -> entry.result().split("[,:]")[0])
                .containsExactly("rolled out", "on trial", "waiting");
    }

    @Test
    void dryRunLeavesNoTrace() {
        assertThat(cluster.rollOut(1, SimulatedCluster.terms(Set.of(), false, true)))
                .startsWith("dry run");
        assertThat(cluster.nodes.values()).allMatch(node -> !node.has && node.journal.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"PREPARE, 3, refused", "BEGIN, 3, rolled back", "KEEP, 9, rolled back"})
    void refusalOfOneNodeFreesAll(RolloutCall.Step step, int node, String result) {
        cluster.node(node).before.put(step, REFUSE);

        assertThat(cluster.rollOut()).startsWith(result).endsWith("node " + node + ": no");
        assertThat(cluster.having()).isEmpty();

        cluster.node(node).before.clear();
        assertThat(cluster.rollOut()).startsWith("rolled out");
    }

    @Test
    void nodeThatCannotKeepIsNamedAndGetsTheChangeNextTime() {
        cluster.node(3).before.put(RolloutCall.Step.KEEP, REFUSE);
        assertThat(cluster.rollOut()).isEqualTo("incomplete: a=b nodes=1,2,9; node 3: no; roll it out again");

        cluster.node(3).before.clear();
        cluster.progress.clear();
        assertThat(cluster.rollOut()).startsWith("rolled out");
        assertThat(cluster.progress)
                .filteredOn(line -> line.contains("on trial"))
                .containsExactly("node 3: on trial for 10s");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void allGoBackWhenANodeOrTheSteeringNodeIsLost(int lost) {
        cluster.after(18_000, () -> cluster.node(lost).isCutOff = true);
        cluster.rollOut();
        assertThat(cluster.having()).contains(2);

        cluster.pass(Participant.LEASE_MS);

        assertThat(cluster.having()).isEmpty();
        assertThat(cluster.node(2).journal.get(0).result()).isEqualTo("rolled back: the steering node 1 was lost");
    }

    @Test
    void othersFollowTheFirstNodeThatKeptWhenTheSteeringNodeIsLost() {
        cluster.node(2).before.put(RolloutCall.Step.KEEP, () -> cluster.node(1).isCutOff = true);
        cluster.rollOut();

        cluster.pass(Participant.LEASE_MS);

        assertThat(cluster.having()).containsExactly(2, 3, 9);
        assertThat(cluster.node(3).journal.get(0).result()).startsWith("incomplete: kept here");
    }

    @Test
    void abortDoesNotWaitForALostSteeringNode() {
        cluster.after(8_000, () -> cluster.node(1).isCutOff = true);
        cluster.rollOut();

        assertThat(cluster.node(3).rollouts.abort("bob")).isEqualTo("rolled back: the steering node 1 was lost");
        assertThat(cluster.having()).isEmpty();
    }

    @Test
    void restartEndsTheRolloutAndIsRecordedOnce() {
        cluster.after(18_000, cluster.node(2)::restart);

        assertThat(cluster.rollOut()).startsWith("rolled back: node 2: it has left");
        cluster.node(2).restart();

        assertThat(cluster.having()).isEmpty();
        assertThat(cluster.node(2).journal).hasSize(3);
        assertThat(cluster.node(3).rollouts.states().get(1).state()).startsWith("interrupted");
    }

    @Test
    void secondRolloutIsRefusedAndDoesNotDisturbTheFirst() {
        List<String> second = new ArrayList<>();
        cluster.node(2)
                .before
                .put(
                        RolloutCall.Step.PREPARE,
                        () -> second.add(cluster.rollOut(3, SimulatedCluster.terms(Set.of(), false, false))));

        assertThat(cluster.rollOut()).startsWith("rolled out");
        assertThat(second).singleElement().asString().contains("refused", "is in progress, steered by node 1");
    }

    @Test
    void kafkaIsLeftOutAndAFencedBrokerOnlyOnRequest() {
        cluster.node(2).isGregor = false;
        cluster.node(3).isFenced = true;

        assertThatThrownBy(cluster::rollOut).hasMessageContaining("--skip 3");
        assertThat(cluster.rollOut(1, SimulatedCluster.terms(Set.of(3), false, false)))
                .isEqualTo("rolled out: a=b nodes=1,9 leftOut=2,3");
    }
}
