package io.gregor.transactions.internal;

import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.apache.kafka.coordinator.transaction.TransactionMetadata;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.apache.kafka.server.common.TransactionVersion;

/**
 * The state transitions for InitProducerId and AddPartitionsToTxn, as in Kafka's coordinator. Immutable.
 *
 * @param newProducerIds allocates a producer id, or throws the error for the client
 */
record BeginTxnRules(LongSupplier newProducerIds) {
    /**
     * Handles InitProducerId. An ongoing transaction moves to PREPARE_ABORT, and the client gets
     * CONCURRENT_TRANSACTIONS.
     *
     * @param expected the producer's current id and epoch (KIP-360)
     */
    TxnDecision init(
            TxnTransition transition, int timeoutMs, Optional<ProducerIdAndEpoch> expected, TransactionVersion server) {
        TxnTransitMetadata current = transition.from();
        TransactionState state = current.txnState();
        if (TxnTransition.isPrepared(state)) {
            return TxnDecision.unchanged(Errors.CONCURRENT_TRANSACTIONS);
        }
        if (expected.isPresent() && !isKnown(current, expected.get())) {
            return TxnDecision.unchanged(Errors.PRODUCER_FENCED);
        }
        if (state == TransactionState.ONGOING) {
            return new TxnDecision(Errors.CONCURRENT_TRANSACTIONS, transition.fence(server, newProducerIds));
        }
        if (expected.isPresent() && isFencedByExhaustedEpoch(current, expected.get().epoch)) {
            return TxnDecision.unchanged(Errors.PRODUCER_FENCED);
        }
        return TxnDecision.to(nextEpoch(transition, timeoutMs, expected));
    }

    /** Whether the producer has the current id, or the previous id with an exhausted epoch. */
    private static boolean isKnown(TxnTransitMetadata current, ProducerIdAndEpoch expected) {
        return current.producerEpoch() == -1
                || expected.producerId == current.producerId()
                || (expected.producerId == current.prevProducerId()
                        && TransactionMetadata.isEpochExhausted(expected.epoch));
    }

    /** Kafka's {@link TransactionMetadata} checks the producer's epoch when it bumps it, but not for a new id. */
    private static boolean isFencedByExhaustedEpoch(TxnTransitMetadata current, short epoch) {
        return TransactionMetadata.isEpochExhausted(current.producerEpoch())
                && epoch != current.producerEpoch()
                && epoch != current.lastProducerEpoch();
    }

    private TxnTransitMetadata nextEpoch(
            TxnTransition transition, int timeoutMs, Optional<ProducerIdAndEpoch> expected) {
        TransactionMetadata metadata = transition.metadata();
        TxnTransitMetadata next = metadata.isProducerEpochExhausted()
                ? metadata.prepareProducerIdRotation(
                        newProducerIds.getAsLong(), timeoutMs, transition.nowMs(), expected.isPresent())
                : metadata.prepareIncrementProducerEpoch(
                        timeoutMs, expected.map(known -> known.epoch), transition.nowMs());
        return TxnTransition.checked(metadata, next);
    }

    /**
     * Handles AddPartitionsToTxn and AddOffsetsToTxn. Checks for a prepared transaction first, because its producer may
     * be about to get a new id.
     */
    static TxnDecision add(
            TxnTransition transition,
            ProducerIdAndEpoch producer,
            Set<TopicPartition> partitions,
            TransactionVersion client) {
        TxnTransitMetadata current = transition.from();
        if (TxnTransition.isPrepared(current.txnState())) {
            return TxnDecision.unchanged(Errors.CONCURRENT_TRANSACTIONS);
        }
        Errors refusal = checkProducer(current, producer);
        if (refusal != Errors.NONE) {
            return TxnDecision.unchanged(refusal);
        }
        if (current.txnState() == TransactionState.ONGOING
                && current.topicPartitions().containsAll(partitions)) {
            return TxnDecision.unchanged(Errors.NONE);
        }
        return TxnDecision.to(transition.add(partitions, client));
    }

    /** NONE if the producer id and epoch match the transaction's, otherwise the error for the client. */
    static Errors checkProducer(TxnTransitMetadata current, ProducerIdAndEpoch producer) {
        if (current.producerId() != producer.producerId) {
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        return current.producerEpoch() == producer.epoch ? Errors.NONE : Errors.PRODUCER_FENCED;
    }
}
