package io.gregor.transactions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TransactionStateManagerTest {
    private static final TransactionVersion V2 = TransactionVersion.TV_2;
    private static final int EPOCH = 7;

    private final ManualRuntime runtime = new ManualRuntime();
    private final ManualMarkerChannel channel = new ManualMarkerChannel();
    private final Images images = new Images();
    private long nowMs = States.NOW_MS;
    private final TransactionStateManager stateManager = new TransactionStateManager(
            50,
            runtime,
            new MarkerSender(Images.HERE, images.leaders(), () -> null, channel),
            () -> V2,
            Fake.of(Time.class, (proxy, method, arguments) -> nowMs));
    private final int partition = stateManager.partitionFor(States.ID);

    @BeforeEach
    void markersGoElsewhere() {
        images.topic("topic", Images.ELSEWHERE);
    }

    @AfterEach
    void close() throws Exception {
        stateManager.close();
        runtime.close();
    }

    @Test
    void aDecisionIsWrittenThenItsMarkersAreSentThenItIsComplete() {
        elect();

        CompletableFuture<TxnOutcome> committed = decide();
        assertThat(committed).isNotDone();
        runtime.run();

        assertThat(committed).isCompletedWithValueMatching(outcome -> outcome.preparedTxn() != null);
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(channel.destinations()).containsExactly(Images.ELSEWHERE);

        channel.respond(Map.of(States.PARTITION, Errors.NONE));
        runtime.run();

        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(runtime.appended(partition)).isEqualTo(2);
        assertThat(channel.isEmpty()).isTrue();
    }

    @Test
    void whatIsNotLedHereIsRefused() {
        CompletableFuture<TxnOutcome> refused = decide();
        runtime.run();

        assertThat(refused).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.NOT_COORDINATOR);
    }

    @Test
    void decisionsThatAreFoundInTheLogAreCarriedOut() {
        runtime.store(partition, record(States.prepared(5, TransactionResult.ABORT, V2)));

        elect();

        assertThat(channel.destinations()).containsExactly(Images.ELSEWHERE);
        channel.respond(Map.of(States.PARTITION, Errors.NONE));
        runtime.run();
        assertThat(state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void theCompletionIsWrittenAgainWhenTheLogDidNotTakeIt() {
        elect();
        decide();
        runtime.run();

        runtime.refuseAppends(Errors.NOT_ENOUGH_REPLICAS);
        channel.respond(Map.of(States.PARTITION, Errors.NONE));
        runtime.run();
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);

        runtime.refuseAppends(Errors.NONE);
        channel.runLater();
        runtime.run();
        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aDecisionThatTheLogDoesNotTakeIsNotSent() {
        elect();
        runtime.refuseAppends(Errors.NOT_ENOUGH_REPLICAS);

        CompletableFuture<TxnOutcome> refused = decide();
        runtime.run();

        assertThat(refused)
                .isCompletedWithValueMatching(outcome -> outcome.error() == Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(channel.isEmpty()).isTrue();
    }

    @Test
    void whatTakesTooLongIsAborted() {
        runtime.store(partition, record(States.ongoing(5, V2)));
        elect();
        stateManager.abortTimedOut(() -> 2000);
        runtime.run();
        assertThat(channel.isEmpty()).isTrue();

        nowMs += States.TIMEOUT_MS;
        stateManager.abortTimedOut(() -> 2000);
        runtime.run();

        assertThat(state()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertThat(channel.destinations()).containsExactly(Images.ELSEWHERE);
    }

    @Test
    void unusedIdsExpire() {
        runtime.store(partition, record(States.empty(5)));
        elect();
        stateManager.expire(10_000);
        runtime.run();
        assertThat(state()).isEqualTo(TransactionState.EMPTY);

        nowMs += 20_000;
        stateManager.expire(10_000);
        runtime.run();

        assertThat(state()).isNull();
    }

    @Test
    void resignationUnloadsThePartitionAndCancelsItsMarkers() {
        elect();
        decide();
        runtime.run();

        stateManager.onResignation(partition, OptionalInt.of(EPOCH + 1));
        runtime.run();
        channel.respond(Map.of(States.PARTITION, Errors.NOT_LEADER_OR_FOLLOWER));
        runtime.run();

        assertThat(channel.isEmpty()).isTrue();
        CompletableFuture<TxnOutcome> refused = decide();
        runtime.run();
        assertThat(refused).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.NOT_COORDINATOR);
    }

    @Test
    void aDecisionThatTimedOutIsCarriedOutWhenTheFollowersHaveIt() {
        elect();
        runtime.pauseFollowers();
        CompletableFuture<TxnOutcome> late = decide();
        for (int timeouts = 0; timeouts < 2; timeouts++) {
            runtime.run();
            runtime.timeOut();
        }
        runtime.run();
        assertThat(late).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(channel.isEmpty()).isTrue();

        runtime.resumeFollowers(partition);
        runtime.run();

        assertThat(channel.coordinatorEpochs()).containsExactly(EPOCH);
    }

    @Test
    void resignationFailsADecisionThatTheFollowersLack() {
        elect();
        runtime.pauseFollowers();
        CompletableFuture<TxnOutcome> pending = decide();
        runtime.run();

        stateManager.onResignation(partition, OptionalInt.of(EPOCH + 1));
        runtime.run();

        assertThat(pending).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.NOT_COORDINATOR);
        assertThat(channel.isEmpty()).isTrue();
    }

    @Test
    void aLoadedDecisionBeyondTheHighWatermarkIsVisibleButItsMarkersWait() {
        runtime.store(partition, record(States.prepared(5, TransactionResult.COMMIT, V2)));
        runtime.pauseFollowers();

        elect();

        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(channel.isEmpty()).isTrue();
        runtime.resumeFollowers(partition);
        runtime.run();
        assertThat(channel.coordinatorEpochs()).containsExactly(EPOCH);
    }

    @Test
    void aLoadedDecisionIsCarriedOutAlthoughTheFirstAppendFails() {
        runtime.store(
                partition,
                record(States.prepared(5, TransactionResult.COMMIT, V2)),
                new TransactionRecord("unused", States.empty(1), V2));
        runtime.refuseAppends(Errors.NOT_ENOUGH_REPLICAS);
        stateManager.onElection(partition, EPOCH);
        runtime.step();
        CompletableFuture<TxnOutcome> first = stateManager.change(
                "add",
                States.ID,
                shard -> shard.change("unused", nowMs, transition -> TxnDecision.to(States.ongoing(1, V2))));

        runtime.run();

        assertThat(first).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(channel.coordinatorEpochs()).containsExactly(EPOCH);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "TRANSACTION_COORDINATOR_FENCED"})
    void afterAnElectionWithoutResignationOnlyMarkersOfTheNewEpochComplete(Errors ofOldMarker) {
        elect();
        decide();
        runtime.run();

        stateManager.onElection(partition, EPOCH + 2);
        channel.respond(Map.of(States.PARTITION, ofOldMarker));
        runtime.run();

        assertThat(channel.coordinatorEpochs()).containsExactly(EPOCH, EPOCH + 2);
        assertThat(state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        channel.respond(Map.of(States.PARTITION, Errors.NONE));
        runtime.run();
        assertThat(state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    private void elect() {
        stateManager.onElection(partition, EPOCH);
        runtime.run();
    }

    /** Commits a transaction with one partition. */
    private CompletableFuture<TxnOutcome> decide() {
        return stateManager.change(
                "commit",
                States.ID,
                shard -> shard.changeOrCreate(
                        States.ID,
                        States.NOW_MS,
                        () -> States.ongoing(5, V2),
                        transition -> TxnDecision.to(transition.end(TransactionResult.COMMIT, V2, -1))));
    }

    /** The committed state; null if there is none. */
    private TransactionState state() {
        CompletableFuture<TxnTransitMetadata> read =
                stateManager.read("state", States.ID, (shard, offset) -> shard.committed(States.ID, offset));
        runtime.run();
        TxnTransitMetadata state = read.join();
        return state == null ? null : state.txnState();
    }

    private static TransactionRecord record(TxnTransitMetadata state) {
        return new TransactionRecord(States.ID, state, V2);
    }
}
