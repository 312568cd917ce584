package io.gregor.transactions.internal;

import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;

/**
 * The state transitions for EndTxn, as in Kafka's coordinator. Immutable.
 *
 * @param newProducerIds allocates a producer id, or throws the error for the client
 */
record EndTxnRules(LongSupplier newProducerIds) {
    private static final short LAST_EPOCH_OF_CLIENTS = Short.MAX_VALUE - 1;

    /** Applies the rules of the client's transaction version. */
    TxnDecision end(
            TxnTransition transition,
            ProducerIdAndEpoch producer,
            TransactionResult result,
            TransactionVersion client) {
        return client.supportsEpochBump()
                ? endAndBump(transition, producer, result, client)
                : endOnly(transition, producer, result);
    }

    /** Transaction versions 0 and 1 keep the epoch, so a second EndTxn with the same result looks like a retry. */
    private static TxnDecision endOnly(
            TxnTransition transition, ProducerIdAndEpoch producer, TransactionResult result) {
        TxnTransitMetadata current = transition.from();
        Errors refusal = BeginTxnRules.checkProducer(current, producer);
        if (refusal != Errors.NONE) {
            return TxnDecision.unchanged(refusal);
        }
        TransactionState state = current.txnState();
        if (TxnTransition.isPrepared(state)) {
            // as in Kafka, nothing else is checked until a prepared transaction is complete
            return TxnDecision.unchanged(Errors.CONCURRENT_TRANSACTIONS);
        }
        if (state == TransactionState.ONGOING) {
            return TxnDecision.to(transition.end(result, TransactionVersion.TV_0, RecordBatch.NO_PRODUCER_ID));
        }
        return TxnDecision.unchanged(state == completed(result) ? Errors.NONE : Errors.INVALID_TXN_STATE);
    }

    /** Transaction version 2 (KIP-890) bumps the epoch on each EndTxn, so the epoch identifies a retry. */
    private TxnDecision endAndBump(
            TxnTransition transition,
            ProducerIdAndEpoch producer,
            TransactionResult result,
            TransactionVersion client) {
        TxnTransitMetadata current = transition.from();
        TransactionState state = current.txnState();
        if (TxnTransition.isPrepared(state)) {
            return TxnDecision.unchanged(Errors.CONCURRENT_TRANSACTIONS);
        }
        boolean isRetryAfterBump = current.producerEpoch() == producer.epoch + 1;
        boolean isRetryAfterOverflow = current.prevProducerId() == producer.producerId
                && producer.epoch == LAST_EPOCH_OF_CLIENTS
                && current.producerEpoch() == 0;
        if (current.producerId() != producer.producerId && !isRetryAfterOverflow) {
            return TxnDecision.unchanged(Errors.INVALID_PRODUCER_ID_MAPPING);
        }
        boolean isRetry = isRetryAfterBump || isRetryAfterOverflow;
        if (producer.epoch != current.producerEpoch() && !(isCompleted(state) && isRetry)) {
            return TxnDecision.unchanged(Errors.PRODUCER_FENCED);
        }
        if (state == TransactionState.ONGOING) {
            return TxnDecision.to(transition.end(result, client, transition.nextProducerId(newProducerIds)));
        }
        if (isCompleted(state) && isRetry) {
            return TxnDecision.unchanged(state == completed(result) ? Errors.NONE : Errors.INVALID_TXN_STATE);
        }
        return result == TransactionResult.ABORT
                ? TxnDecision.to(transition.end(result, client, transition.nextProducerId(newProducerIds)))
                : TxnDecision.unchanged(Errors.INVALID_TXN_STATE);
    }

    private static boolean isCompleted(TransactionState state) {
        return state == TransactionState.COMPLETE_COMMIT || state == TransactionState.COMPLETE_ABORT;
    }

    private static TransactionState completed(TransactionResult result) {
        return result == TransactionResult.COMMIT ? TransactionState.COMPLETE_COMMIT : TransactionState.COMPLETE_ABORT;
    }
}
