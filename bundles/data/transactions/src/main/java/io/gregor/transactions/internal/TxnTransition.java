package io.gregor.transactions.internal;

import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.coordinator.transaction.TransactionMetadata;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;

/** Computes and validates a transaction's next state with Kafka's {@link TransactionMetadata}. Immutable. */
record TxnTransition(String transactionalId, TxnTransitMetadata from, long nowMs) {
    /** The state of a new transactional id before its producer has an epoch. It is never written to the log. */
    static TxnTransitMetadata initialState(long producerId, int timeoutMs, long nowMs) {
        return new TransactionMetadata(
                        "",
                        producerId,
                        RecordBatch.NO_PRODUCER_ID,
                        RecordBatch.NO_PRODUCER_ID,
                        RecordBatch.NO_PRODUCER_EPOCH,
                        RecordBatch.NO_PRODUCER_EPOCH,
                        timeoutMs,
                        TransactionState.EMPTY,
                        Set.of(),
                        -1,
                        nowMs,
                        TransactionVersion.TV_0)
                .prepareNoTransit();
    }

    /** A mutable copy of the current state. */
    TransactionMetadata metadata() {
        return new TransactionMetadata(
                transactionalId,
                from.producerId(),
                from.prevProducerId(),
                from.nextProducerId(),
                from.producerEpoch(),
                from.lastProducerEpoch(),
                from.txnTimeoutMs(),
                from.txnState(),
                from.topicPartitions(),
                from.txnStartTimestamp(),
                from.txnLastUpdateTimestamp(),
                from.clientTransactionVersion());
    }

    /** Adds partitions. The first one makes the transaction ONGOING. */
    TxnTransitMetadata add(Set<TopicPartition> partitions, TransactionVersion client) {
        TransactionMetadata current = metadata();
        return checked(current, current.prepareAddPartitions(partitions, nowMs, client));
    }

    /**
     * Moves to PREPARE_COMMIT or PREPARE_ABORT.
     *
     * @param nextProducerId the producer's new id if its epoch is exhausted; otherwise -1
     */
    TxnTransitMetadata end(TransactionResult result, TransactionVersion client, long nextProducerId) {
        TransactionMetadata current = metadata();
        return checked(
                current,
                current.prepareAbortOrCommit(
                        prepared(result), client, nextProducerId, nowMs, from.txnState() != TransactionState.ONGOING));
    }

    /** Allocates the producer's next id if its epoch is exhausted; otherwise -1. */
    long nextProducerId(LongSupplier newProducerIds) {
        return TransactionMetadata.isEpochExhausted(from.producerEpoch())
                ? newProducerIds.getAsLong()
                : RecordBatch.NO_PRODUCER_ID;
    }

    /**
     * Aborts on behalf of the coordinator, and bumps the epoch to fence the producer. With transaction version 2, the
     * producer may continue after the abort, so an exhausted epoch gets a new producer id.
     */
    TxnTransitMetadata fence(TransactionVersion server, LongSupplier newProducerIds) {
        long nextProducerId = server.supportsEpochBump() ? nextProducerId(newProducerIds) : RecordBatch.NO_PRODUCER_ID;
        TransactionMetadata current = metadata();
        TxnTransitMetadata fenced = current.prepareFenceProducerEpoch();
        current.pendingState(Optional.empty());
        if (!server.supportsEpochBump()) {
            current.setProducerEpoch(fenced.producerEpoch());
            current.setLastProducerEpoch(RecordBatch.NO_PRODUCER_EPOCH);
        }
        return checked(
                current,
                current.prepareAbortOrCommit(TransactionState.PREPARE_ABORT, server, nextProducerId, nowMs, false));
    }

    /** Moves to COMPLETE_COMMIT or COMPLETE_ABORT, after all markers are written. */
    TxnTransitMetadata complete() {
        TransactionMetadata current = metadata();
        return checked(current, current.prepareComplete(nowMs));
    }

    /** Throws IllegalStateException if the transition is invalid. */
    static TxnTransitMetadata checked(TransactionMetadata current, TxnTransitMetadata next) {
        current.completeTransitionTo(next);
        return next;
    }

    static boolean isPrepared(TransactionState state) {
        return state == TransactionState.PREPARE_COMMIT || state == TransactionState.PREPARE_ABORT;
    }

    static TransactionState prepared(TransactionResult result) {
        return result == TransactionResult.COMMIT ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
    }
}
