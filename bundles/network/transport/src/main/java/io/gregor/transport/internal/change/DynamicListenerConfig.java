package io.gregor.transport.internal.change;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.ListenerSetupException;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shared.network.OwnSockets;
import io.gregor.shared.network.RelayRules;
import io.gregor.shared.tls.SslEngineChoice;
import io.gregor.transport.internal.TransportSettings;
import io.gregor.transport.internal.change.ListenerPlan.Assignment;
import io.gregor.transport.internal.change.ListenerPlan.Existing;
import io.gregor.transport.internal.connection.Processor;
import io.gregor.transport.internal.connection.TransportContext;
import io.gregor.transport.internal.listener.Acceptor;
import io.gregor.transport.internal.listener.AwaitedSecurity;
import io.gregor.transport.internal.listener.CannotBindException;
import io.gregor.transport.internal.listener.KeyEffects;
import io.gregor.transport.internal.listener.Listener;
import io.gregor.transport.internal.listener.ListenerFactory;
import io.gregor.transport.internal.listener.ListenerLogins;
import io.gregor.transport.internal.listener.ListeningSocket;
import io.gregor.transport.internal.listener.LoginProblems;
import io.gregor.transport.internal.listener.SecurityDefaults;
import io.gregor.transport.internal.listener.SocketServer;
import io.gregor.transport.internal.listener.WaitingRules;
import io.gregor.transport.internal.security.CertificateUse;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.ListenerSettings;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.KRaftConfigs;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a change of a running role's listeners: their addresses, protocols, advertised endpoints and security settings. New ports are bound
 * and key stores are read here, before the change is stored, so a taken port or a wrong password refuses the change and harms no client.
 * Immutable; called on the reconfiguration thread.
 */
public final class DynamicListenerConfig implements NodeReconfigurable {
    private static final Set<String> KEYS = Set.of(
            SocketServerConfigs.LISTENERS_CONFIG,
            SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG,
            SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG,
            SocketServerConfigs.SOCKET_RECEIVE_BUFFER_BYTES_CONFIG,
            BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG,
            GregorConfigs.LISTENER_DRAIN_ON_CHANGE_CONFIG);

    private final SocketServer socketServer;
    private final TransportContext transport;
    private final ListenerLogins logins;

    DynamicListenerConfig(SocketServer socketServer, TransportContext transport) {
        this.socketServer = socketServer;
        this.transport = transport;
        this.logins = new ListenerLogins(socketServer);
    }

    @Override
    public boolean owns(String key) {
        boolean isNameOfController =
                socketServer.role() == Role.CONTROLLER && key.equals(KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG);
        return KEYS.contains(key)
                || SecurityDefaults.contain(key)
                || isNameOfController
                || (socketServer.role() == Role.BROKER && InterBrokerKeys.contain(key))
                || ListenerKey.of(key)
                        .filter(own -> ListenerOption.of(own.setting()).isOfConnections() && socketServer.hasOwn(own))
                        .isPresent();
    }

    @Override
    public boolean hasWaitingListener() {
        return !socketServer.waiting().isEmpty()
                || socketServer.live().stream().anyMatch(socketServer.start()::isUndecided);
    }

    /**
     * Returns whether setting this key to its current value still has an effect. That is true for a listener's connection settings: the listener's
     * TLS and SASL setup is created again, which reloads key stores and keytabs.
     */
    @Override
    public boolean isReloadable(String key) {
        return ListenerKey.of(key)
                .filter(own -> ListenerOption.of(own.setting()).isOfConnections())
                .isPresent();
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        NodeConfig after = change.after();
        if (socketServer.role() == Role.CONTROLLER) {
            NonReconfigurableListeners.check(change);
        } else if (socketServer.isOpen() || !change.isReplay()) {
            KRaftMetadataCache metadata = socketServer.metadata().current();
            InterBrokerMoves.check(
                    change,
                    metadata == null
                            ? List.of()
                            : GregorNodes.otherBrokers(metadata.currentImage().cluster()));
        }
        LockOutRules.checkSecurity(socketServer.role(), change);
        WaitingRules rules = new WaitingRules(
                socketServer.role(),
                change,
                socketServer.start().withFailed(socketServer.waiting(), socketServer.live()));
        Map<Endpoint, String> unreadable = new LinkedHashMap<>();
        Map<Endpoint, ListenerSettings> settings = settings(rules, unreadable);
        ListenerPlan plan = ListenerPlan.of(
                socketServer.live().stream()
                        .map(listener -> new Existing(
                                listener.setup().configured(),
                                listener.setup().acceptor().port().address()))
                        .toList(),
                List.copyOf(settings.keySet()));
        PreparedListeners prepared = new PreparedListeners(
                socketServer, transport, change, needsNewSockets(change) ? plan.leavingAll() : plan);
        unreadable.forEach(prepared::waits);
        try {
            for (Assignment assignment : plan.assignments()) {
                prepare(prepared, assignment, Objects.requireNonNull(settings.get(assignment.endpoint())), rules);
            }
            prepared.causeOf(after.interBrokerListener()).ifPresent(rules::refuseNewInterBroker);
            if (!change.isReplay()) {
                settings.keySet().forEach(endpoint -> judge(prepared, change, endpoint.listener()));
                logins.checkNodes(prepared::judgeAfter);
                if (transport.clients().remembered().isEmpty()) {
                    prepared.warn("lock-outs were not checked, because bundle=io.gregor.logins does not run");
                }
            }
            prepared.locksOut(logins.lockedOutBy(prepared::judgeAfter, prepared.revoking()));
        } catch (RuntimeException refused) {
            prepared.undo();
            throw refused;
        }
        return prepared;
    }

    /**
     * Returns whether the change needs new listening sockets, which is the case when {@code socket.receive.buffer.bytes} returns to the system's
     * default. A socket with a fixed buffer size cannot go back to the kernel's automatic sizing. Setting the size on each accepted socket instead
     * would be too late, because the TCP handshake limits a connection's window by the listening socket's size.
     */
    private static boolean needsNewSockets(ConfigChange change) {
        return change.after().values().socketReceiveBufferBytes() == TransportSettings.SYSTEM_DEFAULT
                && change.before().values().socketReceiveBufferBytes() != TransportSettings.SYSTEM_DEFAULT;
    }

    /**
     * Checks whether clients could still reach a listener and trust its certificate after the change. A certain failure refuses the change: the TLS
     * engine or the relay is missing, or the other brokers would reject the certificate. Problems for other clients only produce warnings, because
     * this node does not know how those clients are configured.
     */
    private void judge(PreparedListeners prepared, ConfigChange change, String name) {
        newProblem(change, config -> SslEngineChoice.unmet(config, name)).ifPresent(noEngine -> {
            throw new ConfigException(noEngine);
        });
        if (RelayRules.listeners(change.after()).contains(name) && change.keys().contains(RelayRules.key(name))) {
            transport.relayed().problem(name).ifPresent(noBundle -> {
                throw new ConfigException(noBundle);
            });
        }
        newProblem(change, config -> SslEngineChoice.unused(config.values(), name))
                .ifPresent(prepared::warn);
        newProblem(change, config -> OwnSockets.misdirection(config, name))
                .ifPresent(
                        doubt -> prepared.warn(doubt + "; its clients reach that one, unless the port is forwarded"));
        CertificateUse before = CertificateUse.of(change.before(), name, prepared.channelsBefore(name));
        CertificateUse after = CertificateUse.of(change.after(), name, prepared.channelsAfter(name));
        Instant now = Instant.ofEpochMilli(transport.time().milliseconds());
        ListenerSetupException.readingStores(() -> after.judge(before, now)).forEach(prepared::warn);
    }

    /** Runs the check on the configurations before and after the change, and returns a problem only if the change introduces that problem. */
    private static Optional<String> newProblem(ConfigChange change, Function<NodeConfig, Optional<String>> check) {
        Optional<String> after = check.apply(change.after());
        return after.filter(any -> !after.equals(check.apply(change.before())));
    }

    /**
     * Reads the settings of each listener in the changed configuration. Unusable settings, such as the name of a missing class, normally refuse the
     * change. If {@link WaitingRules} allows the listener to open later, the listener is instead put into {@code unreadable} with the cause, and gets
     * no port for now.
     */
    private Map<Endpoint, ListenerSettings> settings(WaitingRules rules, Map<Endpoint, String> unreadable) {
        NodeConfig after = rules.change().after();
        Map<Endpoint, ListenerSettings> settings = new LinkedHashMap<>();
        for (Endpoint endpoint : after.listeners(socketServer.role())) {
            try {
                RelayRules.check(endpoint, after);
                settings.put(endpoint, ListenerSettings.of(endpoint, after.values()));
            } catch (RuntimeException | LinkageError fault) {
                if (!rules.toleratesSecurity(endpoint)) {
                    throw fault;
                }
                unreadable.put(endpoint, rules.cause(endpoint, fault));
            }
        }
        return settings;
    }

    private void prepare(
            PreparedListeners prepared, Assignment assignment, ListenerSettings settings, WaitingRules rules) {
        Endpoint endpoint = assignment.endpoint();
        Acceptor acceptor;
        try {
            acceptor = acceptor(prepared, assignment, rules.change());
        } catch (CannotBindException e) {
            if (!rules.toleratesAddress(endpoint)) {
                throw ListenerSetupException.ofAddress(e);
            }
            if (!rules.change().isReplay() && !rules.toleratesSecurity(endpoint)) {
                // The port cannot be bound yet. Build the TLS and SASL setup anyway and discard it, so that bad
                // security settings still refuse the change.
                channels(endpoint, settings).retire();
            }
            prepared.waits(endpoint, rules.cause(endpoint, e));
            return;
        }
        Listener.Setup setup = new Listener.Setup(endpoint, settings, null, acceptor);
        prepared.existing(endpoint.listener())
                .ifPresentOrElse(
                        existing -> prepareChanged(prepared, existing, setup, rules),
                        () -> prepareNew(prepared, setup, rules));
    }

    private void prepareNew(PreparedListeners prepared, Listener.Setup setup, WaitingRules rules) {
        ListenerChannels channels = channels(prepared, null, setup, rules);
        int networkThreads = setup.settings().networkThreads();
        prepared.add(
                setup.with(channels), socketServer.isOpen() ? processors(setup, channels, networkThreads) : List.of());
    }

    /**
     * Prepares the new settings of an existing listener. The number of processors stays the same, because {@link DynamicNetworkThreads} changes that
     * number.
     */
    private void prepareChanged(
            PreparedListeners prepared, Listener existing, Listener.Setup setup, WaitingRules rules) {
        ConfigChange change = rules.change();
        Listener.Setup before = existing.setup();
        boolean isNewlyOutdated =
                change.outdatedListeners().containsKey(existing.name()) && !AwaitedSecurity.isUsedBy(before);
        boolean isOtherSecurity = isNewlyOutdated
                || before.configured().securityProtocol() != setup.configured().securityProtocol()
                || change.keys().stream()
                        .anyMatch(key -> KeyEffects.isSecurityOf(setup.configured(), key)
                                || SecurityDefaults.isInherited(setup.configured(), key, change.after()));
        ListenerName name = setup.settings().security().listener();
        boolean hasFailedAtStart = before.channels() == null && rules.waiting().contain(existing.name());
        boolean isSame = !isOtherSecurity
                && !hasFailedAtStart
                && !AwaitedSecurity.isUsedBy(before)
                && name.equals(change.before().interBrokerListener())
                        == name.equals(change.after().interBrokerListener())
                && change.keys().stream().noneMatch(key -> KeyEffects.affectsNewConnections(setup.configured(), key));
        int networkThreads = before.settings().networkThreads();
        ListenerSettings kept = (isSame ? before.settings() : setup.settings()).withNetworkThreads(networkThreads);
        ListenerChannels channels = isSame ? null : channels(prepared, before, setup, rules);
        boolean isDrained = socketServer.isOpen() && setup.settings().isDrainedOnChange() && isOtherSecurity;
        prepared.change(
                existing,
                new Listener.Setup(setup.configured(), kept, channels, setup.acceptor()),
                channels != null && isDrained ? processors(setup, channels, networkThreads) : List.of());
    }

    private List<Processor> processors(Listener.Setup setup, ListenerChannels channels, int count) {
        try {
            return socketServer.factory().processors(count, channels);
        } catch (IOException e) {
            channels.retire();
            throw new ConfigException(ListeningSocket.configured(setup.configured())
                    + " cannot be opened: no selector for a processor: " + e.getMessage());
        }
    }

    /** Returns the acceptor for a listener: the existing acceptor that the plan assigns to the listener, or a new acceptor with a newly bound socket. */
    private Acceptor acceptor(PreparedListeners prepared, Assignment assignment, ConfigChange change) {
        Optional<Acceptor> assigned = assignment.socketOf().map(prepared::acceptorOf);
        if (assigned.isPresent() && !needsNewSockets(change)) {
            return assigned.get();
        }
        Endpoint wanted = assignment.endpoint();
        int port = assigned.map(previous -> previous.port().port()).orElse(wanted.port());
        Acceptor acceptor = socketServer
                .factory()
                .acceptor(
                        new Endpoint(wanted.listener(), wanted.securityProtocol(), wanted.host(), port),
                        change.after(),
                        TransportSettings.of(change.after().values()),
                        prepared.leavingPorts());
        prepared.bound(acceptor);
        return acceptor;
    }

    /**
     * Builds the listener's new TLS and SASL setup. In two cases, this method instead records why the listener cannot serve clients, and returns a
     * placeholder setup that closes every new connection. Either the change lacks one of the listener's stored settings, or building the setup fails
     * and {@link WaitingRules} or {@link AwaitedSecurity#isNeeded} allows the listener to open later. Any other failure refuses the change.
     */
    private ListenerChannels channels(
            PreparedListeners prepared, Listener.@Nullable Setup before, Listener.Setup setup, WaitingRules rules) {
        Endpoint endpoint = setup.configured();
        boolean isReplay = rules.change().isReplay();
        String outdated = rules.change().outdatedListeners().get(endpoint.listener());
        if (outdated != null) {
            prepared.waits(endpoint, outdated);
            return socketServer.factory().channels(endpoint, setup.settings(), AwaitedSecurity.OUTDATED);
        }
        try {
            return LoginProblems.checked(before, channels(endpoint, setup.settings()), isReplay, socketServer.isOpen());
        } catch (RuntimeException | LinkageError fault) {
            if (!rules.toleratesSecurity(endpoint) && !(isReplay && AwaitedSecurity.isNeeded(before, setup))) {
                throw fault;
            }
            prepared.waits(endpoint, rules.cause(endpoint, fault));
            return socketServer.factory().channels(endpoint, setup.settings(), AwaitedSecurity.PARTS);
        }
    }

    private ListenerChannels channels(Endpoint configured, ListenerSettings settings) {
        ListenerFactory factory = socketServer.factory();
        try {
            return factory.channels(configured, settings)
                    .orElseThrow(() -> new ConfigException(factory.missing(configured, settings)));
        } catch (ConfigException e) {
            throw e;
        } catch (KafkaException e) {
            throw new ConfigException(ListeningSocket.configured(configured) + " cannot be set up for "
                    + configured.securityProtocol() + ": " + e.getMessage());
        }
    }
}
