package io.gregor.internal.transactions;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.transaction.InitProducerIdResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.common.TransactionVersion;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the transactions in the partitions of {@code __transaction_state} that this broker leads (KIP-98,
 * KIP-360, KIP-890). Registered as a service with the property {@code role} after the first metadata image is applied.
 * Shared: any thread; no method blocks. Futures report errors in their result and never complete exceptionally. They
 * complete on a coordinator thread, which callbacks must not block.
 */
public interface TransactionCoordinator {
    /** The partition of {@code __transaction_state} that a transactional id belongs to. */
    int partitionFor(String transactionalId);

    /**
     * Whether this id is known, or there is room for a new one. Logs a refusal. The caller then responds with
     * COORDINATOR_LOAD_IN_PROGRESS instead of calling {@link #initProducerId}.
     */
    boolean admits(AuthorizableRequestContext client, String transactionalId);

    /**
     * Assigns a producer id and epoch, and fences earlier producers with the same transactional id. If a transaction is
     * ongoing, aborts it and returns CONCURRENT_TRANSACTIONS, so that the producer retries.
     *
     * @param transactionalId null for a producer that is only idempotent
     * @param expected the producer's current id and epoch; empty if it has none
     */
    CompletableFuture<InitProducerIdResult> initProducerId(
            @Nullable String transactionalId,
            int transactionTimeoutMs,
            boolean enableTwoPhaseCommit,
            boolean keepPreparedTransaction,
            Optional<ProducerIdAndEpoch> expected);

    /** Adds partitions to a transaction. Adding the first partition begins the transaction. */
    CompletableFuture<Errors> addPartitions(
            @Nullable String transactionalId,
            ProducerIdAndEpoch producer,
            Collection<TopicPartition> partitions,
            TransactionVersion clientVersion);

    /**
     * Checks that partitions belong to an ongoing transaction. The result has one entry per partition, with
     * TRANSACTION_ABORTABLE for a partition that does not belong to it.
     */
    CompletableFuture<Map<TopicPartition, Errors>> verifyPartitions(
            @Nullable String transactionalId, ProducerIdAndEpoch producer, Collection<TopicPartition> partitions);

    /** The result of EndTxn: an error, or the id and epoch that the producer uses from now on. */
    record EndTxnResult(Errors error, ProducerIdAndEpoch producer) {}

    /** Commits or aborts a transaction. Completes once the prepare record is in the log; the markers follow. */
    CompletableFuture<EndTxnResult> end(
            @Nullable String transactionalId,
            ProducerIdAndEpoch producer,
            TransactionResult result,
            TransactionVersion clientVersion);

    /** Describes these transactional ids, in the same order. */
    CompletableFuture<List<DescribeTransactionsResponseData.TransactionState>> describe(List<String> transactionalIds);

    /** Lists the transactions that match all filters. An empty filter matches every transaction. */
    CompletableFuture<ListTransactionsResponseData> list(ListTransactionsRequestData filters);
}
