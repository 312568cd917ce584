package io.gregor.transport.internal.listener;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shared.secrets.SecretValues;
import io.gregor.transport.internal.connection.Processor;
import io.gregor.transport.internal.connection.TransportContext;
import io.gregor.transport.internal.listener.ListenerPlan.Assignment;
import io.gregor.transport.internal.listener.ListenerPlan.Existing;
import io.gregor.transport.internal.security.ListenerChannels;
import io.gregor.transport.internal.security.ListenerSettings;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds, removes and changes the listeners of a running role: addresses, protocols, advertised endpoints and
 * security settings. Immutable; called on the reconfiguration thread.
 */
final class DynamicListenerConfig implements NodeReconfigurable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DynamicListenerConfig.class);
    private static final Set<String> KEYS = Set.of(
            SocketServerConfigs.LISTENERS_CONFIG,
            SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG,
            SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG,
            BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG,
            GregorConfigs.LISTENER_DRAIN_ON_CHANGE_CONFIG);

    private final SocketServer socketServer;
    private final TransportContext transport;

    DynamicListenerConfig(SocketServer socketServer, TransportContext transport) {
        this.socketServer = socketServer;
        this.transport = transport;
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
                        .filter(own -> isForConnections(own.setting()) && socketServer.hasOwn(own))
                        .isPresent();
    }

    /** Setting such a key recreates the channel layer and the authenticator, which reloads key stores and keytabs. */
    @Override
    public boolean isReloadable(String key) {
        return ListenerKey.of(key)
                .filter(own -> isForConnections(own.setting()))
                .isPresent();
    }

    /**
     * Whether channel layers or authenticators may use a setting: Kafka's security settings, and any key of a plugin.
     */
    private static boolean isForConnections(String setting) {
        return setting.startsWith("ssl.")
                || setting.startsWith("sasl.")
                || setting.equals(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG)
                || setting.equals(BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG)
                || !AbstractKafkaConfig.CONFIG_DEF.names().contains(setting);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        NodeConfig after = change.after();
        if (socketServer.role() == Role.CONTROLLER) {
            NonReconfigurableListeners.check(change.before(), after);
        } else if (socketServer.isOpen() || !change.isReplay()) {
            KRaftMetadataCache metadata = socketServer.metadata().current();
            InterBrokerMoves.check(
                    change,
                    metadata == null
                            ? List.of()
                            : GregorNodes.otherBrokers(metadata.currentImage().cluster()));
        }
        LockOutRules.checkSecurity(socketServer.role(), change);
        ListenerPlan plan = ListenerPlan.of(
                socketServer.live().stream()
                        .map(listener -> new Existing(
                                listener.setup().configured(),
                                listener.setup().acceptor().port().address()))
                        .toList(),
                after.listeners(socketServer.role()));
        PreparedListeners prepared = new PreparedListeners(socketServer, transport, after, plan);
        try {
            for (Assignment assignment : plan.assignments()) {
                prepare(prepared, assignment, change);
            }
        } catch (RuntimeException refused) {
            prepared.undo();
            throw refused;
        }
        return prepared;
    }

    private void prepare(PreparedListeners prepared, Assignment assignment, ConfigChange change) {
        Endpoint endpoint = assignment.endpoint();
        Acceptor acceptor = assignment.socketOf().map(prepared::acceptorOf).orElseGet(() -> bind(prepared, endpoint));
        ListenerSettings settings = ListenerSettings.of(endpoint, change.after().values());
        prepared.existing(endpoint.listener())
                .ifPresentOrElse(
                        existing -> prepareChanged(
                                prepared, existing, new Listener.Setup(endpoint, settings, null, acceptor), change),
                        () -> prepareNew(prepared, new Listener.Setup(endpoint, settings, null, acceptor), change));
    }

    private void prepareNew(PreparedListeners prepared, Listener.Setup setup, ConfigChange change) {
        ListenerChannels channels = channels(null, setup, change);
        int networkThreads = setup.settings().networkThreads();
        prepared.add(
                setup.with(channels), socketServer.isOpen() ? processors(setup, channels, networkThreads) : List.of());
    }

    /** Keeps the number of processors, which {@link DynamicNetworkThreads} changes. */
    private void prepareChanged(
            PreparedListeners prepared, Listener existing, Listener.Setup setup, ConfigChange change) {
        Listener.Setup before = existing.setup();
        boolean isOtherSecurity =
                before.configured().securityProtocol() != setup.configured().securityProtocol()
                        || change.keys().stream()
                                .anyMatch(key -> isSecurityOf(setup.configured(), key)
                                        || SecurityDefaults.isInherited(setup.configured(), key, change.after()));
        ListenerName name = setup.settings().security().listener();
        boolean isSame = !isOtherSecurity
                && name.equals(change.before().interBrokerListener())
                        == name.equals(change.after().interBrokerListener())
                && change.keys().stream().noneMatch(key -> affectsNewConnections(setup.configured(), key));
        int networkThreads = before.settings().networkThreads();
        ListenerSettings kept = (isSame ? before.settings() : setup.settings()).withNetworkThreads(networkThreads);
        ListenerChannels channels = isSame ? null : channels(before, setup, change);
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

    private Acceptor bind(PreparedListeners prepared, Endpoint endpoint) {
        try {
            Acceptor acceptor = Acceptor.bind(transport, endpoint, prepared.leavingPorts());
            prepared.bound(acceptor);
            return acceptor;
        } catch (CannotBindException e) {
            throw new ConfigException(e.getMessage());
        }
    }

    private ListenerChannels channels(Listener.@Nullable Setup before, Listener.Setup setup, ConfigChange change) {
        try {
            return LoginProblems.checked(before, channels(setup), change.isReplay(), socketServer.isOpen());
        } catch (RuntimeException | LinkageError fault) {
            if (!change.isReplay() || !AwaitedSecurity.isNeeded(before, setup)) {
                throw fault;
            }
            LOGGER.warn(
                    "listener closes new connections until its stored security can be set up: listener={} reason={}",
                    setup.configured().listener(),
                    SecretValues.of(change.after())
                            .hiddenIn(
                                    fault instanceof ConfigException
                                            ? String.valueOf(fault.getMessage())
                                            : fault.toString()));
            return socketServer.factory().channels(setup.configured(), setup.settings(), AwaitedSecurity.PARTS);
        }
    }

    private ListenerChannels channels(Listener.Setup setup) {
        ListenerFactory factory = socketServer.factory();
        Endpoint configured = setup.configured();
        try {
            return factory.channels(configured, setup.settings())
                    .orElseThrow(() -> new ConfigException(factory.missing(configured, setup.settings())));
        } catch (ConfigException e) {
            throw e;
        } catch (KafkaException e) {
            throw new ConfigException(ListeningSocket.configured(configured) + " cannot be set up for "
                    + configured.securityProtocol() + ": " + e.getMessage());
        }
    }

    /** Whether a change of this key requires new channels for the listener. */
    private static boolean affectsNewConnections(Endpoint endpoint, String key) {
        return key.equals(BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG)
                || ofListener(endpoint, key, Set.of(GregorConfigs.LISTENER_DRAIN_ON_CHANGE_CONFIG));
    }

    /** Whether a change of this key alters how the existing connections would have been authenticated. */
    private static boolean isSecurityOf(Endpoint endpoint, String key) {
        return ofListener(
                endpoint,
                key,
                Set.of(
                        GregorConfigs.LISTENER_DRAIN_ON_CHANGE_CONFIG,
                        BrokerSecurityConfigs.CONNECTIONS_MAX_REAUTH_MS_CONFIG));
    }

    private static boolean ofListener(Endpoint endpoint, String key, Set<String> others) {
        return ListenerKey.of(key)
                .filter(own -> own.listener().value().equals(endpoint.listener())
                        && isForConnections(own.setting())
                        && !others.contains(own.setting()))
                .isPresent();
    }
}
