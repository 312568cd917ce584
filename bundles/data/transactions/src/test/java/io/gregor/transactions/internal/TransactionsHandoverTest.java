package io.gregor.transactions.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.metadata.Coordinator;
import io.gregor.internal.resident.transactions.TransactionsState;
import io.gregor.testing.Fake;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.TransactionVersion;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.AppendCallback;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.TransactionSupportedOperation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionsHandoverTest {
    private static final TransactionVersion V2 = TransactionVersion.TV_2;
    private static final int EPOCH = 7;
    private static final int PARTITION = 0;

    private final Images images = new Images();
    private final List<Instance> instances = new ArrayList<>();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private Instance first;

    @BeforeEach
    void start() {
        images.topic("topic", Images.ELSEWHERE);
        first = new Instance(TransactionsState.EMPTY, 0).elect(EPOCH);
    }

    @AfterEach
    void close() throws Exception {
        for (Instance instance : instances) {
            instance.stateManager.close();
            instance.runtime.close();
        }
    }

    @Test
    void aTransactionIsCompletedOnceThereAndBackWithoutReadingTheLog() throws Exception {
        first.commit();
        answered.complete(null);
        Instance second = new Instance(first.stop(answered), 1).elect(EPOCH);
        second.runtime.resumeFollowers(PARTITION);
        second.runtime.run();
        second.channel.respond(Map.of(States.PARTITION, Errors.NONE));
        second.runtime.run();

        Instance third = new Instance(second.stop(answered), 2).elect(EPOCH);

        assertThat(third.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(third.channel.isEmpty()).isTrue();
    }

    @Test
    void markersWaitForThoseOfAllPredecessors() throws Exception {
        first.commit();
        Instance second = new Instance(first.stop(answered), 1).elect(EPOCH);
        second.runtime.resumeFollowers(PARTITION);
        second.runtime.run();
        Instance third = new Instance(second.stop(CompletableFuture.completedFuture(null)), 1).elect(EPOCH);
        third.runtime.resumeFollowers(PARTITION);
        third.runtime.run();
        first.channel.respond(Map.of(States.PARTITION, Errors.NOT_LEADER_OR_FOLLOWER));
        assertThat(List.of(first, second, third)).allMatch(instance -> instance.channel.isEmpty());

        answered.complete(null);
        third.channel.runLater();

        assertThat(third.channel.coordinatorEpochs()).containsExactly(EPOCH);
    }

    @Test
    void markersOfAnUncommittedDecisionWaitForTheFollowers() throws Exception {
        first.runtime.pauseFollowers();
        first.commit();
        Instance second = new Instance(first.stop(answered), 1).elect(EPOCH);
        assertThat(second.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(second.channel.isEmpty()).isTrue();

        second.runtime.resumeFollowers(PARTITION);
        second.runtime.run();

        assertThat(second.channel.destinations()).containsExactly(Images.ELSEWHERE);
    }

    @Test
    void aChangeThatWasNotAppendedIsNotHandedOver() throws Exception {
        CompletableFuture<TxnOutcome> cutOff = first.decide();

        Map<Integer, TransactionsState.Shard> shards = first.stateManager.handOver(read -> {
            while (!read.isDone()) {
                first.runtime.step();
            }
        });

        assertThat(first.runtime.appended(PARTITION)).isZero();
        assertThat(cutOff).isCompletedWithValueMatching(outcome -> outcome.error() == Errors.NOT_COORDINATOR);
        assertThat(shards).containsEntry(PARTITION, new TransactionsState.Shard(EPOCH, 0, Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "7, 2"})
    void anotherEpochOrLogEndLoadsTheLog(int epoch, long endOffset) throws Exception {
        first.commit();
        Instance second = new Instance(first.stop(answered), endOffset);
        second.runtime.store(PARTITION, new TransactionRecord(States.ID, States.empty(5), V2));

        second.elect(epoch);

        assertThat(second.state()).isEqualTo(TransactionState.EMPTY);
    }

    @Test
    void theElectionAfterAResignationLoadsTheLog() throws Exception {
        first.commit();
        Instance second = new Instance(first.stop(answered), 1).elect(EPOCH);
        second.runtime.store(PARTITION, new TransactionRecord(States.ID, States.empty(5), V2));

        second.elections.onResignation(PARTITION, OptionalInt.of(EPOCH + 1));
        second.elect(EPOCH + 2);

        assertThat(second.state()).isEqualTo(TransactionState.EMPTY);
    }

    @Test
    void anOpenVerificationIsAnsweredOnceWhenItsSenderStops() {
        List<AppendCallback> sent = new ArrayList<>();
        List<Map<TopicPartition, Errors>> answers = new ArrayList<>();
        PendingVerifications pending =
                new PendingVerifications((id, producer, epoch, partitions, refused, operation) -> sent.add(refused));
        pending.addOrVerifyTransaction(
                States.ID,
                1,
                (short) 0,
                List.of(States.PARTITION),
                answers::add,
                TransactionSupportedOperation.ADD_PARTITION);

        pending.close();
        sent.get(0).complete(Map.of());

        assertThat(answers).containsExactly(Map.of(States.PARTITION, Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Test
    void theSenderClosesItsClientAfterTheLastResponse() {
        List<String> calls = new ArrayList<>();
        KafkaClient client = Fake.of(KafkaClient.class, (proxy, method, arguments) -> {
            if (method.getName().equals("hasInFlightRequests")) {
                return !calls.contains("poll");
            }
            calls.add(method.getName());
            return null;
        });
        TxnMarkerSenderThread thread = new TxnMarkerSenderThread(Images.HERE, client, 1_000, Time.SYSTEM);
        CompletableFuture<Void> finished = thread.finish();

        thread.start();

        assertThat(finished).succeedsWithin(Duration.ofSeconds(30));
        assertThat(calls).containsExactly("wakeup", "poll", "close");
    }

    /** One version of the coordinator. */
    private final class Instance {
        final ManualRuntime runtime = new ManualRuntime();
        final ManualMarkerChannel channel = new ManualMarkerChannel();
        final MarkerSender sender = new MarkerSender(Images.HERE, images.leaders(), () -> null, channel);
        final TransactionStateManager stateManager;
        final Coordinator elections;

        Instance(TransactionsState left, long endOffset) {
            runtime.endAt(PARTITION, endOffset);
            sender.inherit(left.markersInFlight());
            InheritedShards inherited = runtime.loadThrough(
                    logs -> new InheritedShards(left.shards(), logs, partition -> endOffset, Time.SYSTEM));
            stateManager = new TransactionStateManager(1, runtime, sender, () -> V2, Time.SYSTEM);
            elections = inherited.before(stateManager, stateManager, events -> {
                while (!events.isDone()) {
                    runtime.step();
                }
            });
            instances.add(this);
        }

        Instance elect(int epoch) {
            elections.onElection(PARTITION, epoch);
            elections.onMetadataUpdate(new MetadataDelta.Builder().build(), MetadataImage.EMPTY);
            runtime.run();
            return this;
        }

        TransactionsState stop(CompletableFuture<Void> channelFinished) throws Exception {
            return new TransactionsState(
                    stateManager.handOver(read -> runtime.run()), sender.handOver(channelFinished), channelFinished);
        }

        CompletableFuture<TxnOutcome> decide() {
            return stateManager.change(
                    "commit",
                    States.ID,
                    shard -> shard.changeOrCreate(
                            States.ID,
                            States.NOW_MS,
                            () -> States.ongoing(5, V2),
                            transition -> TxnDecision.to(transition.end(TransactionResult.COMMIT, V2, -1))));
        }

        void commit() {
            var unused = decide();
            runtime.run();
        }

        TransactionState state() {
            CompletableFuture<TxnTransitMetadata> read =
                    stateManager.read("state", States.ID, (shard, offset) -> shard.committed(States.ID, offset));
            runtime.run();
            return read.join().txnState();
        }
    }
}
