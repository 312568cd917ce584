package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestPauseTest {
    private FakeNode node;
    private RequestPause pause;

    @BeforeEach
    void begin(@TempDir Path folder) throws Exception {
        node = new FakeNode(folder);
        pause = new RequestPause(node.services);
    }

    @Test
    void holdsOnlyTheRequestsOfItsSteps() {
        assertThat(pause.hold(Hold.OF_BROKER)).isEmpty();

        assertThat(node.waiting()).containsExactly("IncrementalAlterConfigs", "Produce", "Metadata");
        assertThat(node.time.elapsedMs()).isZero();
    }

    @Test
    void followersFetchUntilTheWritesInFlightHaveEnded() {
        node.broker.receive(ApiKeys.PRODUCE);
        node.time.at(700, () -> {
            assertThat(node.broker.holds(ApiKeys.PRODUCE)).isTrue();
            assertThat(node.broker.holds(ApiKeys.FETCH)).isFalse();
            node.broker.respond(ApiKeys.PRODUCE);
        });

        assertThat(pause.hold(Hold.OF_BROKER)).isEmpty();

        assertThat(node.time.elapsedMs()).isEqualTo(700);
        assertThat(node.broker.holds(ApiKeys.FETCH)).isTrue();
    }

    @Test
    void waitingFetchIsCompletedEarly() {
        node.broker.receive(ApiKeys.FETCH);

        assertThat(pause.hold(Hold.OF_BROKER)).isEmpty();

        assertThat(node.time.elapsedMs()).isOne();
    }

    @Test
    void namesWhatIsStillInFlightAtTheLimitAndHoldsNoLaterStep() {
        node.broker.receive(ApiKeys.PRODUCE);

        assertThat(pause.hold(Hold.ALL)).containsExactly(ApiKeys.PRODUCE.id);

        assertThat(node.time.elapsedMs()).isEqualTo(RequestPause.DRAIN_LIMIT_MS);
        assertThat(node.waiting()).containsExactly("IncrementalAlterConfigs", "Produce");
        assertThat(node.broker.closed).isEmpty();
    }

    @Test
    void forceClosesOnlyTheConnectionsWhoseRequestsDoNotEnd() {
        node.broker.receive(ApiKeys.PRODUCE);
        node.broker.receive(ApiKeys.LIST_OFFSETS);
        node.time.at(RequestPause.DRAIN_LIMIT_MS + 300, () -> node.broker.respond(ApiKeys.LIST_OFFSETS));

        pause.force(Hold.ALL);

        assertThat(node.broker.closed).containsExactly(ApiKeys.PRODUCE);
        assertThat(node.waiting()).contains("Produce", "Metadata", "BrokerHeartbeat");
    }

    @Test
    void openLetsEverythingThroughAndForgetsTheSteps() {
        pause.hold(Hold.ALL);

        pause.open();

        assertThat(node.waiting()).isEmpty();
        pause.hold(Hold.SETTINGS);
        assertThat(node.waiting()).containsExactly("IncrementalAlterConfigs");
    }

    @Test
    void nodeIsWholeWhenTheStateIsTakenAndTheServicesAreBack() throws Exception {
        node.bundle("storage 1").stop();
        assertThat(pause.untaken()).containsExactly("Logs");
        assertThat(pause.missing()).containsExactly("LogDirMoves[storage]");
        assertThat(pause.isWhole()).isFalse();

        node.bundle("storage 1").start();

        assertThat(pause.isWhole()).isTrue();
    }

    @Test
    void bundleThatWasAwayBeforeIsNotAwaited() {
        node.bundle("storage 1").stop();

        assertThat(new RequestPause(node.services).isWhole()).isTrue();
    }
}
