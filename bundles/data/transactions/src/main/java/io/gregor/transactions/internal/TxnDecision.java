package io.gregor.transactions.internal;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.transaction.TxnTransitMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The result of applying the transition rules to a request. Immutable.
 *
 * @param error the error for the client; may be set even if the transaction changes
 * @param next the state to write; null if the transaction is unchanged
 */
record TxnDecision(Errors error, @Nullable TxnTransitMetadata next) {
    static TxnDecision unchanged(Errors error) {
        return new TxnDecision(error, null);
    }

    static TxnDecision to(TxnTransitMetadata next) {
        return new TxnDecision(Errors.NONE, next);
    }
}
