package io.gregor.transport.internal.listener;

import io.gregor.api.security.ChannelLayer;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.transport.RefCounted;
import io.gregor.internal.resident.transport.TransportState;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.network.RelayRules;
import io.gregor.transport.internal.TransportSettings;
import io.gregor.transport.internal.connection.Processor;
import io.gregor.transport.internal.connection.TransportContext;
import io.gregor.transport.internal.limits.ConnectionQuotas.ListenerLimits;
import io.gregor.transport.internal.limits.QuotaSettings;
import io.gregor.transport.internal.security.HandshakeExecutor;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.ListenerSettings;
import io.gregor.transport.internal.security.SecurityBundles;
import io.gregor.transport.internal.security.SecurityParts;
import io.gregor.transport.internal.security.SecurityServices;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/** Creates the listeners of a role: binds their ports and creates their channels and processors. Shared: any thread. */
public final class ListenerFactory {
    private final Role role;
    private final TransportContext transport;
    private final SecurityServices security;
    private final PickedPorts pickedPorts;
    private final AtomicInteger processorIds = new AtomicInteger();

    ListenerFactory(Role role, TransportContext transport, SecurityServices security, Path home) {
        this.role = role;
        this.transport = transport;
        this.security = security;
        this.pickedPorts = new PickedPorts(home, role);
    }

    /** Binds the port and returns a listener that has no channels yet. */
    Listener bind(Endpoint endpoint, NodeConfig config) {
        RelayRules.check(endpoint, config);
        ListenerSettings settings = ListenerSettings.of(endpoint, config.values());
        ListenerLimits limits = QuotaSettings.of(ListenerName.normalised(endpoint.listener()), config.values());
        Acceptor acceptor = acceptor(endpoint, config, transport.settings(), List.of());
        return listener(new Listener.Setup(endpoint, settings, null, acceptor), limits);
    }

    /** Binds the address as {@link Acceptor#bind} does. Port 0 gets the listener's last port if that is free. */
    public Acceptor acceptor(
            Endpoint endpoint, NodeConfig config, TransportSettings settings, List<ListeningSocket> leaving) {
        return pickedPorts.bind(endpoint, config, address -> Acceptor.bind(transport, address, settings, leaving));
    }

    /** Remembers the port of a setup that takes effect. */
    public void rememberPort(Listener.Setup setup) {
        pickedPorts.remember(setup.configured(), setup.acceptor().port().port());
    }

    /** Returns a prepared listener with the socket and the channels of a predecessor. */
    public Listener inherit(Endpoint endpoint, NodeConfig config, TransportState.Listener left) {
        return listener(
                new Listener.Setup(
                        endpoint,
                        ListenerSettings.of(endpoint, config.values()),
                        ListenerChannels.of(left.channels()),
                        Acceptor.inherit(transport, endpoint, left.socket())),
                QuotaSettings.of(ListenerName.normalised(endpoint.listener()), config.values()));
    }

    /** Creates processors without starting them. */
    public List<Processor> processors(int count, ListenerChannels channels) throws IOException {
        List<Processor> made = new ArrayList<>();
        try {
            while (made.size() < count) {
                made.add(new Processor(processorIds.getAndIncrement(), transport, channels));
            }
        } catch (IOException e) {
            made.forEach(Processor::discard);
            throw e;
        }
        return made;
    }

    public Listener listener(Listener.Setup setup, ListenerLimits limits) {
        rememberPort(setup);
        ListenerName name = ListenerName.normalised(setup.configured().listener());
        return new Listener(
                transport,
                setup,
                transport
                        .quotas()
                        .addListener(
                                name, limits, isInterBroker(setup.settings().security())),
                this);
    }

    /**
     * Creates the channel layer and the authenticator of a listener; empty if no bundle provides its protocol.
     *
     * @throws org.apache.kafka.common.KafkaException if a security setting is invalid
     */
    public Optional<ListenerChannels> channels(Endpoint configured, ListenerSettings settings) {
        return parts(configured, settings).map(parts -> channels(configured, settings, parts));
    }

    /** The security services that a listener should use now; empty if one is missing. */
    Optional<SecurityParts> parts(Endpoint configured, ListenerSettings settings) {
        return security.of(configured.securityProtocol(), settings);
    }

    /** Creates the channel layer and the authenticator of a listener from these services. */
    public ListenerChannels channels(Endpoint configured, ListenerSettings settings, SecurityParts parts) {
        SecurityProtocol other = settings.secondProtocol()
                .filter(_ -> !AwaitedSecurity.standsIn(parts))
                .orElse(null);
        if (other == null) {
            return channels(settings.security(), parts, null);
        }
        if (!settings.channelLayer().isEmpty()) {
            throw new ConfigException(ListeningSocket.configured(configured)
                    + " has the channel layer of a plugin, so its first byte tells no protocol: use a second listener");
        }
        ListenerChannels second = channels(
                new ListenerSecurity(
                        settings.security().listener(),
                        other,
                        settings.security().settings()),
                security.of(other, settings)
                        .orElseThrow(() -> new ConfigException(ListeningSocket.configured(configured) + " needs "
                                + security.missing(other, settings) + ", but no bundle provides it")),
                null);
        try {
            return channels(settings.security(), parts, second);
        } catch (RuntimeException | LinkageError refused) {
            second.retire();
            throw refused;
        }
    }

    private ListenerChannels channels(
            ListenerSecurity configured, SecurityParts parts, @Nullable ListenerChannels second) {
        ListenerSecurity effective = parts.applyTo(configured);
        ChannelLayer layer = parts.layers().forListener(effective);
        ListenerAuthenticator authenticator;
        try {
            authenticator = parts.authenticators().forListener(effective);
        } catch (RuntimeException | LinkageError refused) {
            layer.close();
            throw refused;
        }
        transport.securityBundles().opened(layer);
        transport.securityBundles().opened(authenticator);
        // Connections keep these parts beyond an update, so the parts must not keep this transport's buffers.
        SecurityBundles counts = transport.securityBundles();
        HandshakeExecutor executor = transport.handshakeExecutor(effective.listener());
        return new ListenerChannels(
                effective,
                role == Role.CONTROLLER || isInterBroker(configured),
                new RefCounted<>(layer, () -> close(counts, layer, layer::close), executor),
                new RefCounted<>(authenticator, () -> close(counts, authenticator, authenticator::close), executor),
                parts,
                second);
    }

    private static void close(SecurityBundles counts, Object part, Runnable close) {
        try {
            close.run();
        } finally {
            counts.closed(part);
        }
    }

    /** The error message for an empty result of {@link #channels}. */
    public String missing(Endpoint configured, ListenerSettings settings) {
        String lacks = security.missing(configured.securityProtocol(), settings);
        String listener = ListeningSocket.configured(configured);
        return settings.channelLayer().isEmpty() && settings.authenticator().isEmpty()
                ? listener + " needs the protocol " + configured.securityProtocol() + ", but no bundle provides "
                        + lacks
                        + "; install one, or give the listener another protocol in listener.security.protocol.map"
                : listener + " needs " + lacks + ", but no bundle provides it; put one into deploy/, or correct "
                        + GregorConfigs.CHANNEL_LAYER_CONFIG + " and " + GregorConfigs.AUTHENTICATOR_CONFIG
                        + " of the listener";
    }

    /** Whether it is the listener that other brokers use. */
    private static boolean isInterBroker(ListenerSecurity security) {
        return security.listener().equals(InterBrokerKeys.listener(security.settings()));
    }
}
