package io.gregor.internal.transactions;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.transaction.AddPartitionsToTxnManager.TransactionSupportedOperation;
import org.apache.kafka.storage.internals.log.VerificationGuard;

/**
 * Prevents appends to a transaction that its coordinator does not know (KIP-890). Asks the coordinator to verify that
 * partitions are in the transaction, or to add them. A service with the property {@code role}. Shared: any thread; no
 * method blocks.
 */
public interface TransactionVerification {
    /**
     * The result of a verification.
     *
     * @param guards the guards to append with; use {@link VerificationGuard#SENTINEL} for a partition without one
     * @param errors the partitions that must not be appended to, because the coordinator returned an error or this
     *     broker is not their leader
     */
    record Verified(Map<TopicPartition, VerificationGuard> guards, Map<TopicPartition, Errors> errors) {
        /** The result when no partition needed verification. */
        public static final Verified NOTHING = new Verified(Map.of(), Map.of());
    }

    /**
     * Verifies the partitions whose log does not know the transaction yet.
     *
     * @param firstSequences the first sequence number to append to each local leader, or
     *     {@code RecordBatch.NO_SEQUENCE}
     * @param operation what the client's request version supports
     * @return already complete if the logs know the transaction or verification is disabled. Otherwise it completes on
     *     another thread, which callbacks must not block. Never completes exceptionally
     */
    CompletableFuture<Verified> verify(
            String transactionalId,
            long producerId,
            short producerEpoch,
            Map<TopicPartition, Integer> firstSequences,
            TransactionSupportedOperation operation);
}
