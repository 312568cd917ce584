package io.gregor.transport.internal.security;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.resident.transport.TransportState;
import io.gregor.shared.listener.AcceptedProtocols;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The channel layer and the authenticator for a listener's new connections, like Kafka's {@code ChannelBuilder}.
 * Immutable; a change of the listener's security creates a new object.
 *
 * @param security the listener, its protocol and settings
 * @param isPrivileged whether forwarded requests are accepted
 * @param layer puts the channel layer onto a socket
 * @param authenticator authenticates the client
 * @param parts the services that created both
 * @param second the channels of the listener's {@link ListenerSettings#secondProtocol}; usually null
 */
public record ListenerChannels(
        ListenerSecurity security,
        boolean isPrivileged,
        RefCounted<ChannelLayer> layer,
        RefCounted<ListenerAuthenticator> authenticator,
        SecurityParts parts,
        @Nullable ListenerChannels second) {
    /** Each connection with TLS begins with this byte. A frame of Kafka that began with this byte would have a size of 336 MiB or more. */
    private static final byte TLS_HANDSHAKE = 0x16;

    /** Returns the channels for a client that has sent these first bytes. */
    public ListenerChannels chosenBy(ByteBuffer greeting) {
        boolean isOfSecond = second != null
                && greeting.hasRemaining()
                && (greeting.get(greeting.position()) == TLS_HANDSHAKE)
                        != AcceptedProtocols.hasTls(security.protocol());
        return second != null && isOfSecond ? second : this;
    }

    /** Whether new connections may have this protocol. */
    public boolean accept(SecurityProtocol protocol) {
        return security.protocol() == protocol || (second != null && second.accept(protocol));
    }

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
        Optional.ofNullable(second).ifPresent(ListenerChannels::retire);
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
                new SecurityParts(by.layers(), by.authenticators(), by.authenticatorName(), by.principals()),
                Optional.ofNullable(left.second()).map(ListenerChannels::of).orElse(null));
    }

    /** The form in which a successor takes them. */
    public TransportState.Channels state() {
        return new TransportState.Channels(
                security,
                isPrivileged,
                layer,
                authenticator,
                new TransportState.Services(
                        parts.layers(), parts.authenticators(), parts.authenticatorName(), parts.principals()),
                second == null ? null : second.state());
    }
}
