package io.gregor.transactions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.transactions.TransactionMarkers;
import io.gregor.transactions.internal.MarkerSender.Completion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;
import org.apache.kafka.server.common.TransactionVersion;
import org.junit.jupiter.api.Test;

class MarkerSenderTest {
    private static final TopicPartition PARTITION = States.PARTITION;

    private final ManualMarkerChannel channel = new ManualMarkerChannel();
    private final List<TxnMarkerEntry> appended = new ArrayList<>();
    private final List<PreparedTxn> completed = new ArrayList<>();
    private final Queue<Errors> responses = new ArrayDeque<>();
    private final Queue<Completion> completions = new ArrayDeque<>();
    private final TransactionMarkers markers = marker -> {
        appended.add(marker);
        Errors error = responses.isEmpty() ? Errors.NONE : responses.remove();
        return CompletableFuture.completedFuture(Map.of(PARTITION, error));
    };
    private final Images images = new Images();
    private boolean isHere = true;
    private final MarkerSender sender =
            new MarkerSender(Images.HERE, images.leaders(), () -> isHere ? markers : null, channel);

    private final PreparedTxn preparedTxn =
            new PreparedTxn(3, 7, States.ID, States.prepared(5, TransactionResult.COMMIT, TransactionVersion.TV_2));

    @Test
    void appendsToWhatIsLedHereAndCompletesAtOnce() {
        images.topic("topic", Images.HERE);

        send();

        assertThat(appended)
                .containsExactly(new TxnMarkerEntry(
                        1000, (short) 6, 7, TransactionResult.COMMIT, List.of(PARTITION), (short) 2));
        assertThat(completed).containsExactly(preparedTxn);
        assertThat(channel.isEmpty()).isTrue();
    }

    @Test
    void sendsToTheBrokerThatLeads() {
        images.topic("topic", Images.ELSEWHERE);

        send();
        assertThat(completed).isEmpty();
        channel.respond(Map.of(PARTITION, Errors.NONE));

        assertThat(channel.destinations()).containsExactly(Images.ELSEWHERE);
        assertThat(completed).containsExactly(preparedTxn);
        assertThat(appended).isEmpty();
    }

    @Test
    void triesAgainWhereTheLeaderIsThen() {
        images.topic("topic", Images.ELSEWHERE);
        send();
        channel.respond(Map.of(PARTITION, Errors.NOT_LEADER_OR_FOLLOWER));

        images.topic("topic", Images.HERE);
        channel.runLater();

        assertThat(appended).hasSize(1);
        assertThat(completed).containsExactly(preparedTxn);
    }

    @Test
    void retriesWhenTheBrokerDoesNotRespond() {
        images.topic("topic", Images.ELSEWHERE);
        send();
        channel.respond(Map.of());
        channel.runLater();
        channel.respond(Map.of(PARTITION, Errors.NONE));

        assertThat(completed).containsExactly(preparedTxn);
    }

    @Test
    void waitsForALeader() {
        images.topic("topic", Images.NO_LEADER);
        send();
        assertThat(sender.unknownDestinations()).isEqualTo(1);

        images.topic("topic", Images.HERE);
        channel.runLater();

        assertThat(sender.unknownDestinations()).isZero();
        assertThat(completed).containsExactly(preparedTxn);
    }

    @Test
    void waitsForTheLocalPartitions() {
        images.topic("topic", Images.HERE);
        isHere = false;
        send();

        isHere = true;
        channel.runLater();

        assertThat(completed).containsExactly(preparedTxn);
    }

    @Test
    void completesWithoutADeletedPartition() {
        send();

        assertThat(completed).containsExactly(preparedTxn);
        assertThat(appended).isEmpty();
    }

    @Test
    void stopsSendingWhenFenced() {
        images.topic("topic", Images.HERE);
        for (Errors error : List.of(Errors.TRANSACTION_COORDINATOR_FENCED, Errors.INVALID_PRODUCER_EPOCH)) {
            responses.add(error);
            send();
        }

        assertThat(completed).isEmpty();
        assertThat(channel.isEmpty()).isTrue();
        send();
        assertThat(completed).containsExactly(preparedTxn);
    }

    @Test
    void writesTheCompletionAgainUntilItIsWritten() {
        images.topic("topic", Images.HERE);
        completions.add(Completion.RETRY);
        send();
        assertThat(sender.completionsToRetry()).isEqualTo(1);

        channel.runLater();

        assertThat(sender.completionsToRetry()).isZero();
        assertThat(completed).containsExactly(preparedTxn, preparedTxn);
        assertThat(appended).hasSize(1);
    }

    @Test
    void sendsADecisionOnceHoweverOftenItIsAsked() {
        images.topic("topic", Images.ELSEWHERE);

        send();
        send();

        assertThat(channel.destinations()).hasSize(1);
    }

    @Test
    void putsTheNextDecisionInPlaceOfOneThatIsOver() {
        images.topic("topic", Images.ELSEWHERE);
        send();
        PreparedTxn next =
                new PreparedTxn(3, 7, States.ID, States.prepared(9, TransactionResult.ABORT, TransactionVersion.TV_2));

        sender.send(next, this::complete);
        channel.respond(Map.of(PARTITION, Errors.NONE));
        channel.respond(Map.of(PARTITION, Errors.NONE));

        assertThat(completed).containsExactly(next);
    }

    @Test
    void forgetsAPartitionThatIsAnotherCoordinators() {
        images.topic("topic", Images.ELSEWHERE);
        send();

        sender.forget(2);
        sender.forget(3);
        channel.respond(Map.of(PARTITION, Errors.NOT_LEADER_OR_FOLLOWER));

        assertThat(channel.isEmpty()).isTrue();
        assertThat(completed).isEmpty();
    }

    @Test
    void sendsADecisionAgainOnlyForALaterCoordinatorEpoch() {
        images.topic("topic", Images.ELSEWHERE);
        send();
        PreparedTxn reloaded = new PreparedTxn(3, 9, States.ID, preparedTxn.prepared());

        sender.send(reloaded, this::complete);
        send();

        assertThat(channel.coordinatorEpochs()).containsExactly(7, 9);
        channel.respond(Map.of(PARTITION, Errors.TRANSACTION_COORDINATOR_FENCED));
        channel.respond(Map.of(PARTITION, Errors.NONE));
        assertThat(completed).containsExactly(reloaded);
    }

    private void send() {
        sender.send(preparedTxn, this::complete);
    }

    private CompletableFuture<Completion> complete(PreparedTxn ended) {
        completed.add(ended);
        return CompletableFuture.completedFuture(completions.isEmpty() ? Completion.DONE : completions.remove());
    }
}
