package io.gregor.transactions.internal;

import static java.util.stream.Collectors.toMap;

import io.gregor.internal.transactions.TransactionCoordinator;
import io.gregor.shared.coordinator.CoordinatorRoom;
import io.gregor.transactions.internal.TransactionListings.Filter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.transaction.InitProducerIdResult;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.common.TransactionVersion;
import org.jspecify.annotations.Nullable;

/** Validates coordinator requests and runs them on the {@link TransactionStateManager}. Shared: any thread. */
public final class TransactionCoordinatorService implements TransactionCoordinator {
    private final TransactionStateManager stateManager;
    private final CoordinatorSettings settings;
    private final LongSupplier newProducerIds;
    private final Supplier<TransactionVersion> serverVersion;
    private final BeginTxnRules beginRules;
    private final EndTxnRules endRules;
    private final CoordinatorRoom room;
    private final Time time;

    /** @param newProducerIds allocates a producer id, or throws the error for the client */
    public TransactionCoordinatorService(
            TransactionStateManager stateManager,
            CoordinatorSettings settings,
            LongSupplier newProducerIds,
            Supplier<TransactionVersion> serverVersion,
            CoordinatorRoom room,
            Time time) {
        this.stateManager = stateManager;
        this.settings = settings;
        this.newProducerIds = newProducerIds;
        this.serverVersion = serverVersion;
        this.beginRules = new BeginTxnRules(newProducerIds);
        this.endRules = new EndTxnRules(newProducerIds);
        this.room = room;
        this.time = time;
    }

    @Override
    public int partitionFor(String transactionalId) {
        return stateManager.partitionFor(transactionalId);
    }

    @Override
    public boolean admits(AuthorizableRequestContext client, String transactionalId) {
        return room.admits(client, transactionalId);
    }

    @Override
    public CompletableFuture<InitProducerIdResult> initProducerId(
            @Nullable String transactionalId,
            int transactionTimeoutMs,
            boolean enableTwoPhaseCommit,
            boolean keepPreparedTransaction,
            Optional<ProducerIdAndEpoch> expected) {
        if (transactionalId == null) {
            return CompletableFuture.completedFuture(idempotent());
        }
        Errors refusal = refusal(transactionalId, transactionTimeoutMs, enableTwoPhaseCommit, keepPreparedTransaction);
        if (refusal != Errors.NONE) {
            return CompletableFuture.completedFuture(noProducer(refusal));
        }
        int timeoutMs = enableTwoPhaseCommit ? Integer.MAX_VALUE : transactionTimeoutMs;
        long nowMs = time.milliseconds();
        return stateManager
                .change(
                        "init-producer-id",
                        transactionalId,
                        shard -> shard.changeOrCreate(
                                transactionalId,
                                nowMs,
                                () -> TxnTransition.initialState(newProducerIds.getAsLong(), timeoutMs, nowMs),
                                transition -> beginRules.init(transition, timeoutMs, expected, serverVersion.get())))
                .thenApply(TransactionCoordinatorService::initialized);
    }

    private InitProducerIdResult idempotent() {
        try {
            return new InitProducerIdResult(newProducerIds.getAsLong(), (short) 0, Errors.NONE);
        } catch (RuntimeException noneNow) {
            return noProducer(Errors.forException(noneNow));
        }
    }

    private Errors refusal(
            String transactionalId, int timeoutMs, boolean enableTwoPhaseCommit, boolean keepPreparedTransaction) {
        if (transactionalId.isEmpty()) {
            return Errors.INVALID_REQUEST;
        }
        if (enableTwoPhaseCommit && !settings.isTwoPhaseCommitOn()) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        if (keepPreparedTransaction) {
            return Errors.UNSUPPORTED_VERSION;
        }
        boolean isTimeoutGood = enableTwoPhaseCommit || (timeoutMs > 0 && timeoutMs <= settings.maxTimeoutMs());
        return isTimeoutGood ? Errors.NONE : Errors.INVALID_TRANSACTION_TIMEOUT;
    }

    private static InitProducerIdResult initialized(TxnOutcome outcome) {
        ProducerIdAndEpoch producer = outcome.producer();
        return new InitProducerIdResult(producer.producerId, producer.epoch, outcome.error());
    }

    private static InitProducerIdResult noProducer(Errors error) {
        return initialized(TxnOutcome.refused(error));
    }

    @Override
    public CompletableFuture<Errors> addPartitions(
            @Nullable String transactionalId,
            ProducerIdAndEpoch producer,
            Collection<TopicPartition> partitions,
            TransactionVersion clientVersion) {
        if (transactionalId == null || transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(Errors.INVALID_REQUEST);
        }
        Set<TopicPartition> added = Set.copyOf(partitions);
        long nowMs = time.milliseconds();
        return stateManager
                .change(
                        "add-partitions-to-txn",
                        transactionalId,
                        shard -> shard.change(
                                transactionalId,
                                nowMs,
                                transition -> BeginTxnRules.add(transition, producer, added, clientVersion)))
                .thenApply(TxnOutcome::error);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Errors>> verifyPartitions(
            @Nullable String transactionalId, ProducerIdAndEpoch producer, Collection<TopicPartition> partitions) {
        Set<TopicPartition> requested = Set.copyOf(partitions);
        if (transactionalId == null || transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(all(requested, Errors.INVALID_REQUEST));
        }
        return stateManager
                .read(
                        "verify-partitions",
                        transactionalId,
                        (shard, offset) -> verified(shard.committed(transactionalId, offset), producer, requested))
                .exceptionally(fault -> all(requested, CoordinatorErrors.of(transactionalId, fault)));
    }

    private static Map<TopicPartition, Errors> verified(
            @Nullable TxnTransitMetadata state, ProducerIdAndEpoch producer, Set<TopicPartition> requested) {
        if (state == null) {
            return all(requested, Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        Errors refusal = BeginTxnRules.checkProducer(state, producer);
        if (refusal != Errors.NONE) {
            return all(requested, refusal);
        }
        if (TxnTransition.isPrepared(state.txnState())) {
            return all(requested, Errors.CONCURRENT_TRANSACTIONS);
        }
        return requested.stream()
                .collect(toMap(
                        partition -> partition,
                        partition -> state.topicPartitions().contains(partition)
                                ? Errors.NONE
                                : Errors.TRANSACTION_ABORTABLE));
    }

    private static Map<TopicPartition, Errors> all(Set<TopicPartition> partitions, Errors error) {
        return partitions.stream().collect(toMap(partition -> partition, partition -> error));
    }

    @Override
    public CompletableFuture<EndTxnResult> end(
            @Nullable String transactionalId,
            ProducerIdAndEpoch producer,
            TransactionResult result,
            TransactionVersion clientVersion) {
        if (transactionalId == null || transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(new EndTxnResult(Errors.INVALID_REQUEST, TxnOutcome.NO_PRODUCER));
        }
        long nowMs = time.milliseconds();
        return stateManager
                .change(
                        "end-txn",
                        transactionalId,
                        shard -> shard.change(
                                transactionalId,
                                nowMs,
                                transition -> endRules.end(transition, producer, result, clientVersion)))
                .thenApply(outcome -> new EndTxnResult(outcome.error(), outcome.producer()));
    }

    @Override
    public CompletableFuture<List<DescribeTransactionsResponseData.TransactionState>> describe(
            List<String> transactionalIds) {
        return inOrder(transactionalIds.stream().map(this::describe));
    }

    private CompletableFuture<DescribeTransactionsResponseData.TransactionState> describe(String transactionalId) {
        if (transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(
                    TransactionListings.refused(transactionalId, Errors.INVALID_REQUEST));
        }
        return stateManager
                .read(
                        "describe-transaction",
                        transactionalId,
                        (shard, offset) -> TransactionListings.described(
                                transactionalId, shard.committed(transactionalId, offset)))
                .exceptionally(fault ->
                        TransactionListings.refused(transactionalId, CoordinatorErrors.of(transactionalId, fault)));
    }

    @Override
    public CompletableFuture<ListTransactionsResponseData> list(ListTransactionsRequestData filters) {
        Filter filter;
        try {
            filter = TransactionListings.filter(filters, time.milliseconds());
        } catch (InvalidRegularExpression e) {
            return CompletableFuture.completedFuture(
                    new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
        }
        ListTransactionsResponseData response =
                new ListTransactionsResponseData().setUnknownStateFilters(filter.unknownStates());
        return inOrder(
                        stateManager
                                .readAll(
                                        "list-transactions",
                                        (shard, offset) -> shard.committed(offset, filter.wanted()))
                                .stream()
                                .map(TransactionCoordinatorService::orNothing))
                .thenApply(lists -> response.setTransactionStates(lists.stream()
                        .flatMap(List::stream)
                        .map(TransactionListings::listed)
                        .toList()))
                .exceptionally(fault -> new ListTransactionsResponseData()
                        .setErrorCode(CoordinatorErrors.of("", fault).code()));
    }

    /** Returns an empty list for a partition that has moved to another broker. */
    private static <T> CompletableFuture<List<T>> orNothing(CompletableFuture<List<T>> listed) {
        return listed.exceptionallyCompose(fault -> CoordinatorErrors.of("", fault) == Errors.NOT_COORDINATOR
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.failedFuture(fault));
    }

    private static <T> CompletableFuture<List<T>> inOrder(Stream<CompletableFuture<T>> parts) {
        List<CompletableFuture<T>> all = parts.toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }
}
