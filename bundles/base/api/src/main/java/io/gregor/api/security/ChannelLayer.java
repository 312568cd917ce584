package io.gregor.api.security;

import java.io.IOException;
import org.apache.kafka.common.network.TransportLayer;
import org.osgi.annotation.versioning.ConsumerType;

/** Creates the transport layer for each connection of one listener. Shared by the processor threads of the listener. */
@ConsumerType
public interface ChannelLayer {
    /**
     * Creates the transport layer for an accepted socket.
     *
     * <p>Called on a processor thread. Must not block.
     *
     * @param connection the connection; the channel of its selection key is the socket
     * @return the connection's transport layer, owned by its processor
     * @throws IOException if the layer cannot be set up; the connection is closed
     */
    TransportLayer open(SecuredConnection connection) throws IOException;

    /**
     * Signals that the listener uses another layer for new connections. Existing connections continue with this one.
     * Stop work that serves only new connections, such as watching files or publishing metrics. Called once, before
     * {@link #close}, on any thread. May block.
     */
    default void retire() {}

    /**
     * Releases the resources held for the listener. Called once, on any thread, after the listener has stopped using
     * this object for new connections and the last connection that used it has closed.
     */
    default void close() {}
}
