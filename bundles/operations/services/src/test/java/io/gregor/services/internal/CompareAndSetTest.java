package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.ClusterState;
import io.gregor.services.internal.SimulatedCluster.Call;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CompareAndSetTest {
    private static final String TOPIC = "__gregor_state_s";

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final ClusterState one = cluster.join(1).client.states();
    private final ClusterState other = cluster.join(2).client.states();

    @BeforeEach
    void load() {
        cluster.end(one.put("s", "k", "old")).join();
        cluster.end(other.read("s")).join();
    }

    @Test
    void setsAndRemovesOnlyTheExpectedValue() {
        assertThat(result(one.compareAndSet("s", "k", null, "new"))).isFalse();
        assertThat(result(one.compareAndSet("s", "k", "old", null))).isTrue();
        assertThat(result(one.compareAndSet("s", "k", null, "new"))).isTrue();

        assertThat(one.read("s")).isCompletedWithValue(Map.of("k", "new"));
    }

    @Test
    void oneOfSeveralWinsEvenIfAllWriteTheSameValue() {
        List<CompletionStage<Boolean>> calls = Stream.of(one, other, one, other)
                .map(state -> state.compareAndSet("s", "k", "old", "new"))
                .toList();

        assertThat(calls.stream().map(this::result)).containsOnlyOnce(true);
    }

    @Test
    void copyThatIsBehindDecidesNothing() {
        cluster.held = CompareAndSetTest::isFetchOfOther;
        cluster.end(one.put("s", "k", "put")).join();
        CompletionStage<Boolean> stale = other.compareAndSet("s", "k", "old", "lost");
        CompletionStage<Boolean> ahead = other.compareAndSet("s", "k", "put", "won");
        cluster.run(1_000);

        cluster.held = call -> false;

        assertThat(List.of(result(stale), result(ahead))).containsExactly(false, true);
        assertThat(other.read("s")).isCompletedWithValue(Map.of("k", "won"));
    }

    @Test
    void writeToAnotherKeyIsNoConflict() {
        cluster.held = CompareAndSetTest::isFetchOfOther;
        cluster.end(one.put("s", "busy", "1")).join();

        other.compareAndSet("s", "k", "old", "new");
        cluster.run(1_000);

        assertThat(cluster.values(TOPIC)).containsExactly("old", "1", "new");
    }

    @Test
    void writeWhoseResponseIsLostCountsOnceAndAsAWin() {
        cluster.lostResponses = 1;
        cluster.held = CompareAndSetTest::isFetchOfOther;
        CompletionStage<Boolean> call = other.compareAndSet("s", "k", "old", "new");
        cluster.run(100);
        cluster.end(one.put("s", "k", "old")).join();

        cluster.held = any -> false;

        assertThat(result(call)).isTrue();
        assertThat(cluster.values(TOPIC)).containsExactly("old", "new", "old");
    }

    @Test
    void olderLeaderStoresNothingAndIsNamed() {
        cluster.older.add(1);

        assertThat(cluster.fault(other.compareAndSet("s", "k", "old", "new")))
                .isInstanceOf(UnsupportedVersionException.class)
                .hasMessageContaining("broker=1 leads partition=" + TOPIC + "-0");
        assertThat(cluster.values(TOPIC)).containsExactly("old");
        cluster.moveLeader(TOPIC, 2);
        assertThat(result(other.compareAndSet("s", "k", "old", "new"))).isTrue();
    }

    @Test
    void writeThatTheLastLeaderHasStoredIsAWinAlsoUnderAnOlderOne() {
        cluster.older.add(2);
        cluster.lostResponses = 1;
        CompletionStage<Boolean> call = other.compareAndSet("s", "k", "old", "new");
        cluster.run(100);

        cluster.moveLeader(TOPIC, 2);

        assertThat(result(call)).isTrue();
    }

    private static boolean isFetchOfOther(Call call) {
        return call.from() == 2 && call.request().apiKey() == ApiKeys.FETCH;
    }

    private boolean result(CompletionStage<Boolean> call) {
        return cluster.end(call).join();
    }
}
