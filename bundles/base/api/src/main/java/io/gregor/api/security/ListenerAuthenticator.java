package io.gregor.api.security;

import java.util.List;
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
     * Says why some clients cannot log in at present, for example because no plugin offers their mechanism.
     * {@code listener:list} shows it, and the node refuses a change of settings that adds a problem.
     *
     * <p>Called on any thread. Must not block.
     *
     * @return one line for each problem, with the way out; the same text while the problem lasts
     */
    default List<String> problems() {
        return List.of();
    }

    /**
     * Releases the resources held for the listener. Called once, on any thread, after the listener has stopped using
     * this object for new connections and the last connection that used it has closed.
     */
    default void close() {}
}
