package io.gregor.transport.internal.security;

import org.apache.kafka.common.errors.AuthenticationException;

/** Wraps the exception of a {@link HandshakeTask}. Immutable. */
public final class HandshakeTaskException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private HandshakeTaskException(Throwable fault) {
        super("a handshake task failed", fault);
    }

    /** The exception to throw on the processor thread. An authentication failure is not wrapped. */
    static RuntimeException of(Throwable fault) {
        return fault instanceof AuthenticationException refused ? refused : new HandshakeTaskException(fault);
    }
}
