package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.ClusterState;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginStatesTest {
    private static final String TOPIC = "__gregor_state_s";

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final SimulatedCluster.Member node = cluster.join(1);
    private final ClusterState state = node.client.states();

    @Test
    void ownChangesAreReadAtOnceAndAnotherNodeLoadsAll() {
        put("a", "1");
        put("b", "2");
        put("a", null);

        assertThat(state.read("s")).isCompletedWithValue(Map.of("b", "2"));
        assertThat(cluster.end(cluster.join(2).client.states().read("s"))).isCompletedWithValue(Map.of("b", "2"));
    }

    @Test
    void deletedTopicIsMadeAgainOnlyByTheNextUse() {
        put("a", "1");

        cluster.delete(TOPIC);
        cluster.run(5_000);

        assertThat(node.image().topics().getTopic(TOPIC)).isNull();
        put("b", "2");
        assertThat(state.read("s")).isCompletedWithValue(Map.of("b", "2"));
    }

    @Test
    void topicThatIsNotCompactedIsRefusedUntilItIs() {
        cluster.create(TOPIC, 1);
        assertThat(cluster.fault(state.read("s"))).hasMessageContaining("set cleanup.policy=compact");

        cluster.set(TOPIC, "cleanup.policy", "compact");

        assertThat(cluster.end(state.read("s"))).isCompleted();
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_REPLICATION_FACTOR,offsets.topic.replication.factor=3",
        "TOPIC_AUTHORIZATION_FAILED,super.users"
    })
    void saysWhyTheTopicCannotBeCreated(Errors error, String advice) {
        cluster.creation = error;

        assertThat(cluster.fault(state.read("s"))).hasMessageContaining(advice);
    }

    @Test
    void fullStateCanStillShrink() {
        String large = "x".repeat(PluginStates.ENTRY_BYTES - 1_000);
        IntStream.range(0, 16).forEach(index -> put("key" + index, large));

        assertThat(cluster.fault(state.put("s", "more", large))).hasMessageContaining("remove keys");
        put("key0", null);
        assertThat(cluster.end(state.put("s", "more", large))).isCompleted();
    }

    @Test
    void refusesBadNamesKeysAndSizes() {
        assertThat(cluster.fault(state.read("A b"))).hasMessageContaining("name=A b must be");
        assertThat(cluster.fault(state.put("s", LeaseRecord.KEY, "1"))).hasMessageContaining("must not begin with __");
        assertThat(cluster.fault(state.put("s", "a", "x".repeat(PluginStates.ENTRY_BYTES))))
                .isInstanceOf(RecordTooLargeException.class);
    }

    @Test
    void copiesAreBoundedAndCloseWhenUnused() {
        IntStream.range(0, PluginStates.MAX_STATES).forEach(index -> state.read("s" + index));
        assertThat(cluster.fault(state.read("more"))).hasMessageContaining("states=32");

        cluster.run(StateCopy.IDLE_MS + 1_000);

        assertThat(node.client.step()).isFalse();
        assertThat(cluster.calls).isEmpty();
    }

    @Test
    void unusedTopicOfTheLastReleaseGetsADeadlineAndThenMarksThatRollIt() {
        cluster.create(TOPIC, 1);
        cluster.set(TOPIC, "cleanup.policy", "compact");
        ClusterClient follower = cluster.join(2).client;

        for (int minute = 0; minute <= 60; minute++) {
            node.client.sweep();
            follower.sweep();
            cluster.run(200);
            cluster.time.advanceMs(59_800);
        }

        assertThat(node.image().configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC)))
                .containsAllEntriesOf(StateSweeper.DEADLINE);
        assertThat(cluster.log(TOPIC)).hasSize(6);
        assertThat(cluster.end(state.read("s"))).isCompletedWithValue(Map.of());
    }

    private void put(String key, String value) {
        cluster.end(state.put("s", key, value)).join();
    }
}
