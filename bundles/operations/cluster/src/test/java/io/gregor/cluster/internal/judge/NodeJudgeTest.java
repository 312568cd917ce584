package io.gregor.cluster.internal.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.cluster.internal.rollout.SimulatedCluster;
import io.gregor.cluster.internal.rollout.SimulatedCluster.Load;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NodeJudgeTest {
    private final SimulatedCluster cluster = new SimulatedCluster();

    static Stream<Arguments> harm() {
        return Stream.of(
                Arguments.of(Load.failing(Errors.MESSAGE_TOO_LARGE, 3), "Produce has 3.0% errors", 3),
                Arguments.of(Load.of(100, 40), "Produce takes 40.0 ms, expected 2.0 ms", 5),
                Arguments.of(Load.failing(Errors.NOT_LEADER_OR_FOLLOWER, 100), "Produce hardly succeeds", 5),
                Arguments.of(Load.of(0, 0), "it completes 0 requests a second", 5),
                Arguments.of(new Load(100, 2, Errors.NONE, 0, 10), "clients connect 10 times", 5));
    }

    @ParameterizedTest
    @MethodSource("harm")
    void harmStaysOnOneNodeForSeconds(Load bad, String reason, int seconds) {
        everywhere(node -> node.has ? bad : Load.USUAL);

        assertThat(cluster.rollOut()).startsWith("rolled back: node 2: " + reason);
        assertThat(cluster.nodes.values())
                .extracting(node -> node.secondsWithChange)
                .containsExactly(0, seconds, 0, 0);
        assertThat(cluster.having()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("harm")
    void burstIsNoise(Load bad) {
        everywhere(node -> node.secondsWithChange == 3 || node.secondsWithChange == 4 ? bad : Load.USUAL);

        assertThat(cluster.rollOut()).startsWith("rolled out");
    }

    @ParameterizedTest
    @MethodSource("harm")
    void whatHitsAllNodesIsExcused(Load bad) {
        everywhere(node -> cluster.second > 7 ? bad : Load.USUAL);

        assertThat(cluster.rollOut()).startsWith("rolled out");
    }

    @ParameterizedTest
    @MethodSource("harm")
    void whatTheNodeHadBeforeIsExcused(Load bad) {
        cluster.node(2).load = node -> bad;

        assertThat(cluster.rollOut()).startsWith("rolled out");
    }

    @Test
    void harmInTheLastSecondProlongsTheTrial() {
        everywhere(node -> node.secondsWithChange >= 10 ? Load.of(100, 40) : Load.USUAL);

        assertThat(cluster.rollOut()).startsWith("rolled back: node 2");
        assertThat(cluster.node(3).secondsWithChange).isZero();
    }

    @Test
    void nodeThatHasPassedIsStillJudged() {
        everywhere(node -> node.secondsWithChange > 22 ? Load.of(100, 40) : Load.USUAL);

        assertThat(cluster.rollOut()).startsWith("rolled back: node 2");
        assertThat(cluster.having()).isEmpty();
    }

    @Test
    void noTrafficIsNoEvidence() {
        everywhere(node -> Load.of(0, 0));

        assertThat(cluster.rollOut()).contains("rolled back: node 2: too little traffic", "--allow-idle");
        assertThat(cluster.rollOut(1, SimulatedCluster.terms(Set.of(), true, false)))
                .startsWith("rolled out");
    }

    @Test
    void apiOfOneNodeMaySlowDownAsMuchAsTheOtherNodesDo() {
        assertThat(judgeSlowCommits(40)).isEmpty();
        assertThat(judgeSlowCommits(2).orElseThrow()).startsWith("OffsetCommit takes 40.0 ms");
    }

    /** All requests take 2 ms before the change. Only node 1 coordinates a group. */
    private static Optional<String> judgeSlowCommits(long otherMs) {
        TrafficHistory history = new TrafficHistory();
        history.add(Map.of(1, Traffic.NONE, 2, Traffic.NONE));
        history.add(Map.of(1, total("OffsetCommit", 0, 0), 2, total("Produce", 0, 0)));
        NodeJudge judge = new NodeJudge(1, SimulatedCluster.terms(Set.of(), false, false), history, history.baseline());
        Optional<String> symptom = Optional.empty();
        for (long slices = 1; slices <= 5; slices++) {
            history.add(Map.of(1, total("OffsetCommit", slices, 40), 2, total("Produce", slices, otherMs)));
            symptom = judge.evaluate(List.of(2));
        }
        return symptom;
    }

    private static Traffic total(String api, long slices, long meanMs) {
        long requests = 10 * (1 + slices);
        return new Traffic(
                Map.of(api, new ApiTraffic(requests, requests, requests, 0, 10 * (2 + slices * meanMs) * 1_000_000)));
    }

    private void everywhere(Function<SimulatedCluster.Node, Load> load) {
        List.of(1, 2, 3).forEach(id -> cluster.node(id).load = load);
    }
}
