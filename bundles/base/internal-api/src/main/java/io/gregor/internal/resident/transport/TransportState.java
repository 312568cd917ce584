package io.gregor.internal.resident.transport;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ChannelLayers;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.transport.RelayedConnection;
import java.nio.channels.ServerSocketChannel;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of one role. Immutable; its parts are not.
 *
 * @param config the values in effect
 * @param listeners by name, without those that drain
 * @param held the API keys that the {@code RequestGate} holds; null if it is open
 * @param securityInUse how many channel layers and authenticators are open, by the id of their bundle
 * @param relayed a live view, which grows until the {@code connections} are released
 */
public record TransportState(
        NodeConfig config,
        Map<String, Listener> listeners,
        Connections connections,
        @Nullable IntPredicate held,
        Map<Long, Long> securityInUse,
        Collection<RelayedConnection> relayed) {
    /** The connections of the predecessor, which may still serve them. Shared: any thread. */
    public interface Connections {
        /**
         * Ends the predecessor's threads and returns what they had, the same at each call. From then on, clients that
         * connect wait in the backlog.
         */
        List<ConnectionState> release();
    }

    /** A listening socket, and the security of its new connections. */
    public record Listener(ServerSocketChannel socket, Channels channels) {}

    /** The channel layer and the authenticator of a listener, and the services that made them. {@code second} is null unless the listener accepts two protocols. */
    public record Channels(
            ListenerSecurity security,
            boolean isPrivileged,
            RefCounted<ChannelLayer> layer,
            RefCounted<ListenerAuthenticator> authenticator,
            Services services,
            @Nullable Channels second) {}

    /** {@code principals} is null unless a service builds them. */
    public record Services(
            ChannelLayers layers,
            Authenticators authenticators,
            String authenticatorName,
            @Nullable KafkaPrincipalBuilder principals) {}
}
