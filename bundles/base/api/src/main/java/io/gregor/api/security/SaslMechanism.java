package io.gregor.api.security;

import java.net.InetAddress;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A SASL mechanism (RFC 4422) that a plugin offers as a service. Each listener that names it in
 * {@code sasl.enabled.mechanisms} uses it, without a JAAS configuration or a callback handler. Shared: the node checks
 * several logins at once, each on a thread that may block.
 *
 * <p>When the plugin is replaced or removed, it finishes the logins that it has begun, and their sessions stay open.
 */
@ConsumerType
public interface SaslMechanism {

    /**
     * The name that clients give as {@code sasl.mechanism}. The node asks once, when the service appears.
     *
     * @return capital letters, digits, hyphens and underscores. The node ignores a service with the name of one of Kafka's
     *     mechanisms, such as PLAIN, and logs an error
     */
    String name();

    /**
     * Checks the first message of a login or of a re-authentication (KIP-368). May block for 10 seconds; the node then
     * interrupts the thread and closes the connection.
     *
     * @param message what the client has sent, at most {@code sasl.server.max.receive.size} bytes
     * @param client where it has connected from
     * @return whether the client is accepted, is refused, or must answer a challenge
     * @throws Exception if the mechanism cannot decide, for example while a user directory is down. The node closes the
     *     connection without refusing the client, which therefore tries again
     */
    SaslStep login(byte[] message, Client client) throws Exception;

    /**
     * A client that logs in. Immutable.
     *
     * @param listener the name of the listener, in capitals
     * @param address the one in the PROXY header of a trusted load balancer, or else that of the socket's peer
     */
    record Client(String listener, InetAddress address) {}
}
