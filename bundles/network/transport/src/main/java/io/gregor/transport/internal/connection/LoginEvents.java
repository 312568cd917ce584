package io.gregor.transport.internal.connection;

import io.gregor.api.events.LoginEvent;
import io.gregor.internal.events.NodeEvents;
import io.gregor.transport.internal.security.SecureChannel;
import java.time.Instant;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Tells plugins of the logins of connections, if any plugin listens. Stateless; the processor threads call it. */
final class LoginEvents {
    private LoginEvents() {}

    /** A client without a certificate or another proof has not logged in, although its connection is ready. */
    static void accepted(TransportContext transport, ClientConnection connection) {
        SecureChannel channel = connection.channel();
        if (transport.events().isFollowed()
                && (channel.hasAuthenticator() || !channel.principal().equals(KafkaPrincipal.ANONYMOUS))) {
            publish(transport, connection, true, channel.principalName(), "");
        }
    }

    static void refused(TransportContext transport, ClientConnection connection) {
        if (transport.events().isFollowed()) {
            failed(transport, connection, connection.channel().refusalMessage());
        }
    }

    /** A connection that breaks has failed a login only if it had begun one. Other faults may quote what it has sent. */
    static void broken(TransportContext transport, ClientConnection connection, Throwable fault) {
        SecureChannel channel = connection.channel();
        if (!transport.events().isFollowed() || channel.isReady() || channel.isRefused()) {
            return;
        }
        if (fault instanceof AuthenticationException) {
            failed(transport, connection, String.valueOf(fault.getMessage()));
        } else if (channel.hasChosenSaslMechanism()) {
            failed(transport, connection, "the connection ended before the login did");
        }
    }

    private static void failed(TransportContext transport, ClientConnection connection, String reason) {
        publish(transport, connection, false, connection.channel().claimedPrincipalName(), reason);
    }

    private static void publish(
            TransportContext transport, ClientConnection connection, boolean isSuccess, String user, String reason) {
        SecureChannel channel = connection.channel();
        transport
                .events()
                .publish(new LoginEvent(
                        transport.settings().nodeId(),
                        Instant.ofEpochMilli(transport.time().milliseconds()),
                        isSuccess,
                        NodeEvents.bounded(user),
                        connection.listener().value(),
                        connection.clientAddress(),
                        channel.mechanism(),
                        channel.isReauthentication(),
                        NodeEvents.bounded(reason)));
    }
}
