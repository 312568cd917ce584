package io.gregor.handlers.transactions.internal;

import org.apache.kafka.common.protocol.Errors;

/** Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for clients older than KIP-588. Immutable. */
public final class ProducerFencedError {
    private ProducerFencedError() {}

    /** Returns the error to send in {@code version} of an API that has PRODUCER_FENCED since {@code firstVersion}. */
    public static Errors since(int firstVersion, short version, Errors error) {
        return error == Errors.PRODUCER_FENCED && version < firstVersion ? Errors.INVALID_PRODUCER_EPOCH : error;
    }
}
