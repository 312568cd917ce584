package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PauseStarterTest {
    private FakeNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new FakeNode(folder);
    }

    @Test
    void beginsAtOnceIfNothingIsInFlight() throws Exception {
        assertThat(begin(Hold.OF_BROKER)).isEqualTo(node.time.hiResClockMs());

        assertThat(node.time.elapsedMs()).isZero();
        assertThat(node.waiting()).contains("Produce", "Metadata");
    }

    @Test
    void nobodyWaitsWhileAProduceWaitsForAStalledFollower() throws Exception {
        receiveSlow(ApiKeys.PRODUCE);
        node.time.at(30_000, () -> {
            assertThat(node.waiting()).isEmpty();
            node.broker.respond(ApiKeys.PRODUCE);
        });

        assertThat(begin(Hold.OF_BROKER)).isEqualTo(node.time.hiResClockMs());

        assertThat(node.time.elapsedMs()).isEqualTo(30_000);
        assertThat(node.progress).containsOnly("waiting for slow requests to end: apis=Produce");
    }

    @Test
    void pauseThatDoesNotDrainIsGivenUpAndBegunAgain() throws Exception {
        node.broker.receive(ApiKeys.OFFSET_COMMIT);
        node.time.at(2_000, () -> assertThat(node.waiting()).contains("Produce"));
        node.time.at(4_000, () -> assertThat(node.waiting()).isEmpty());
        node.time.at(9_000, () -> node.broker.respond(ApiKeys.OFFSET_COMMIT));

        begin(Hold.OF_BROKER);

        assertThat(node.time.elapsedMs()).isEqualTo(9_000);
        assertThat(node.progress).containsOnly("waiting for slow requests to end: apis=OffsetCommit");
        assertThat(node.waiting()).contains("Produce", "Metadata");
    }

    @Test
    void slowRequestThatNeedNotWaitDelaysNothing() throws Exception {
        receiveSlow(ApiKeys.PRODUCE);

        begin(Hold.SETTINGS);

        assertThat(node.progress).isEmpty();
    }

    @Test
    void refusesAtTheLimitAndClosesNoConnection() {
        node.broker.receive(ApiKeys.PRODUCE);

        assertThatThrownBy(() -> begin(Hold.OF_BROKER))
                .hasMessage("requests in flight do not end: apis=Produce waitedMs=50000");

        assertThat(node.time.elapsedMs()).isEqualTo(PauseStarter.LIMIT_MS + RequestPause.DRAIN_LIMIT_MS);
        assertThat(node.waiting()).isEmpty();
        assertThat(node.broker.closed).isEmpty();
    }

    @Test
    void endsWhenTheNodeStops() {
        receiveSlow(ApiKeys.PRODUCE);
        node.time.at(5_000, node::beginToStop);

        assertThatThrownBy(() -> begin(Hold.OF_BROKER)).hasMessage("the node stops");

        assertThat(node.time.elapsedMs()).isEqualTo(5_000);
    }

    private void receiveSlow(ApiKeys api) {
        node.broker.receive(api);
        node.time.sleep(1_000);
    }

    private long begin(Set<Hold> steps) throws Exception {
        return new PauseStarter(node.services, node.bundles, node.progress::add)
                .begin(new RequestPause(node.services), steps);
    }
}
