package io.gregor.transport.internal.security;

import io.gregor.api.events.LoginEvent;
import io.gregor.internal.events.NodeEvents;
import io.gregor.internal.request.Connection;
import java.time.Instant;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;

/** Tells plugins of the logins of connections, if any plugin listens. Immutable; the processor threads call it. */
public record LoginEvents(NodeEvents events, int nodeId, Time time) {

    /** A client without a certificate or another proof has not logged in, although its connection is ready. */
    public void accepted(Connection connection, SecureChannel channel) {
        if (events.isFollowed()
                && (channel.hasAuthenticator() || !channel.principal().equals(KafkaPrincipal.ANONYMOUS))) {
            publish(connection, channel, true, channel.principalName(), "");
        }
    }

    public void refused(Connection connection, SecureChannel channel) {
        if (events.isFollowed()) {
            failed(connection, channel, channel.refusalMessage());
        }
    }

    /** A connection that breaks has failed a login only if it had begun one. Other faults may quote what it has sent. */
    public void broken(Connection connection, SecureChannel channel, Throwable fault) {
        if (!events.isFollowed() || channel.isReady() || channel.isRefused()) {
            return;
        }
        if (fault instanceof AuthenticationException) {
            failed(connection, channel, String.valueOf(fault.getMessage()));
        } else if (channel.hasChosenSaslMechanism()) {
            failed(connection, channel, "the connection ended before the login did");
        }
    }

    private void failed(Connection connection, SecureChannel channel, String reason) {
        publish(connection, channel, false, channel.claimedPrincipalName(), reason);
    }

    private void publish(Connection connection, SecureChannel channel, boolean isSuccess, String user, String reason) {
        events.publish(new LoginEvent(
                nodeId,
                Instant.ofEpochMilli(time.milliseconds()),
                isSuccess,
                NodeEvents.bounded(user),
                connection.listener().value(),
                connection.clientAddress(),
                channel.mechanism(),
                channel.isReauthentication(),
                NodeEvents.bounded(reason)));
    }
}
