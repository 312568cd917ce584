package io.gregor.transactions.internal;

import org.apache.kafka.common.protocol.Errors;

/** Classifies a partition's error in a WriteTxnMarkers response, as Kafka's coordinator does. Immutable. */
enum MarkerResult {
    /** The partition has the marker, or does not support markers. */
    DONE,
    /** The marker must be resent, possibly to a new leader. */
    RETRY,
    /** A newer coordinator or producer has taken over the transaction. */
    FENCED;

    static MarkerResult of(Errors error) {
        return switch (error) {
            case NONE, UNSUPPORTED_FOR_MESSAGE_FORMAT, UNSUPPORTED_VERSION -> DONE;
            case INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED -> FENCED;
            default -> RETRY;
        };
    }
}
