package io.gregor.transport.internal.security;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.resident.transport.TransportState;
import org.apache.kafka.common.network.ListenerName;

/**
 * The channel layer and the authenticator for a listener's new connections, like Kafka's {@code ChannelBuilder}.
 * Immutable; a change of the listener's security creates a new object.
 *
 * @param security the listener, its protocol and settings
 * @param isPrivileged whether forwarded requests are accepted
 * @param layer puts the channel layer onto a socket
 * @param authenticator authenticates the client
 * @param parts the services that created both
 */
public record ListenerChannels(
        ListenerSecurity security,
        boolean isPrivileged,
        RefCounted<ChannelLayer> layer,
        RefCounted<ListenerAuthenticator> authenticator,
        SecurityParts parts) {
    public ListenerName listener() {
        return security.listener();
    }

    /** Acquires both for a new connection; false if they were replaced and are already closed. */
    public boolean tryUse() {
        if (!layer.tryUse()) {
            return false;
        }
        if (!authenticator.tryUse()) {
            layer.release();
            return false;
        }
        return true;
    }

    /** Undoes {@link #tryUse} when the connection could not be created. */
    public void release() {
        authenticator.release();
        layer.release();
    }

    /** Releases the listener's own references. Idempotent. May block, so only configuring threads call it. */
    public void retire() {
        authenticator.retire();
        layer.retire(ChannelLayer::retire);
    }

    /** Whether a connection may re-authenticate with the other's authenticator. */
    boolean authenticatesLike(ListenerChannels other) {
        return parts.authenticatorName().equals(other.parts.authenticatorName());
    }

    /** The channels that a predecessor has left. */
    public static ListenerChannels of(TransportState.Channels left) {
        TransportState.Services by = left.services();
        return new ListenerChannels(
                left.security(),
                left.isPrivileged(),
                left.layer(),
                left.authenticator(),
                new SecurityParts(by.layers(), by.authenticators(), by.authenticatorName(), by.principals()));
    }

    /** The form in which a successor takes them. */
    public TransportState.Channels state() {
        return new TransportState.Channels(
                security,
                isPrivileged,
                layer,
                authenticator,
                new TransportState.Services(
                        parts.layers(), parts.authenticators(), parts.authenticatorName(), parts.principals()));
    }
}
