package io.gregor.shell.internal.brokers;

/** A change was sent and has got no answer, so it may be stored or not. Immutable. */
public final class UnknownOutcomeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnknownOutcomeException(String message) {
        super(message);
    }
}
