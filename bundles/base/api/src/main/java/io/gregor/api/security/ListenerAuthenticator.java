package io.gregor.api.security;

import org.apache.kafka.common.network.Authenticator;
import org.apache.kafka.common.network.TransportLayer;
import org.osgi.annotation.versioning.ConsumerType;

/** Authenticates the connections of one listener. Shared by the processor threads of the listener. */
@ConsumerType
public interface ListenerAuthenticator {
    /**
     * Starts the authentication of one connection. Also called when a client re-authenticates (KIP-368).
     *
     * <p>Called on a processor thread. Must not block.
     *
     * @param layer the connection's channel layer
     * @param connection the connection
     * @return the connection's authenticator, owned by its processor; it provides the principal once
     *     {@link Authenticator#complete} is true
     */
    Authenticator open(TransportLayer layer, SecuredConnection connection);

    /**
     * Releases the resources held for the listener. Called once, on any thread, after the listener has stopped using
     * this object for new connections and the last connection that used it has closed.
     */
    default void close() {}
}
