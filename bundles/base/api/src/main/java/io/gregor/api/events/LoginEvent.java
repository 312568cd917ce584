package io.gregor.api.events;

import java.net.InetAddress;
import java.time.Instant;

/**
 * A successful or failed login, on a listener or at the console. Immutable.
 *
 * @param nodeId the node's id
 * @param time when the login ended
 * @param isSuccess whether the client was accepted
 * @param user the principal, such as {@code User:alice}. After a failure, it is only what the client has claimed, or empty if
 *     that is unknown
 * @param listener the listener's name in capitals, or {@code console}
 * @param address the client's address
 * @param mechanism the SASL mechanism, {@code SSL} for a certificate or a failed TLS handshake, the name of a plugin's
 *     authenticator, or the console's {@code password} or {@code token}; empty if the client has chosen none
 * @param isReauthentication whether the connection had logged in before (KIP-368)
 * @param reason why it failed, with no more detail than the client gets; empty after a success
 */
public record LoginEvent(
        int nodeId,
        Instant time,
        boolean isSuccess,
        String user,
        String listener,
        InetAddress address,
        String mechanism,
        boolean isReauthentication,
        String reason)
        implements NodeEvent {

    @Override
    public String json() {
        return EventJson.of("login", this)
                .with("success", isSuccess)
                .with("user", user)
                .with("listener", listener)
                .with("address", address.getHostAddress())
                .with("mechanism", mechanism)
                .with("reauthentication", isReauthentication)
                .with("reason", reason)
                .line();
    }
}
