package io.gregor.internal.security;

import org.apache.kafka.common.security.authenticator.SaslServerAuthenticator;

/**
 * An authenticator that wraps Kafka's SASL authenticator. On re-authentication (KIP-368) its successor, which may come
 * from a newer bundle, needs the wrapped one. Owned by the processor thread.
 */
public interface SaslAuthentication {
    /** The wrapped authenticator. */
    SaslServerAuthenticator kafkaAuthenticator();

    /** The mechanism that the client has chosen; empty before its handshake. */
    default String mechanism() {
        return "";
    }

    /** The name under which the client tries to log in; empty if it is not known. */
    default String claimedUser() {
        return "";
    }
}
