package io.gregor.metadata.internal;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.network.TrustedProxies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.network.SocketServerConfigs;

/**
 * Applies changes to this broker's connections to brokers, and refuses those that would cut replication. Stored values
 * are applied without asking other brokers. Immutable; called on the reconfiguration thread.
 */
public record InterBrokerChanges(OutgoingSecurity security, Supplier<ClusterImage> cluster)
        implements NodeReconfigurable {
    private static final Set<String> KEYS = Set.of(
            SocketServerConfigs.LISTENERS_CONFIG,
            SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG,
            SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG,
            BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG);

    @Override
    public Optional<NodeConfig> inherited() {
        return security.inherited();
    }

    @Override
    public boolean owns(String key) {
        return KEYS.contains(key)
                || InterBrokerKeys.contain(key)
                || isReloadable(key)
                || key.equals(
                        security.settings().listener().configPrefix() + GregorConfigs.PROXY_PROTOCOL_ADDRESSES_CONFIG);
    }

    @Override
    public boolean isReloadable(String key) {
        return security.settings().uses(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        OutgoingSettings now = security.settings();
        OutgoingSettings next = OutgoingSettings.toBrokers(change.after());
        String report = change.isReplay() ? "" : checkIncoming(change);
        boolean isNewProtocol = next.protocol() != now.protocol();
        boolean isNewLogin = !next.listener().equals(now.listener())
                || !next.mechanism().equals(now.mechanism())
                || change.keys().stream().anyMatch(next::isLogin);
        if (!isNewProtocol && !isNewLogin && change.keys().stream().noneMatch(next::uses)) {
            return PreparedChange.of(() -> {}, report);
        }
        return security.prepare(
                next,
                candidate -> {
                    if (!change.isReplay()) {
                        if (isNewLogin || isNewProtocol) {
                            OwnLogin.check(next);
                        }
                        checkLeaders(candidate, change.keys());
                    }
                    return isNewLogin;
                },
                report);
    }

    /** Checks that the other brokers could still connect to this one. Returns what stays in doubt. */
    private String checkIncoming(ConfigChange change) {
        List<String> doubts = new ArrayList<>();
        Optional<String> covered = coveredBroker(change.after());
        // A value that is in effect already must not block other changes, such as a new certificate.
        if (covered.isPresent() && !cutsBrokersOff(change.before())) {
            if (TrustedProxies.isReachedDirectly(change.after())) {
                throw new ConfigException(covered.get());
            }
            covered.filter(doubt -> coveredBroker(change.before()).isEmpty()).ifPresent(doubts::add);
        }
        List<Integer> unchecked = checkFollowers(change);
        if (!unchecked.isEmpty()) {
            doubts.add("the settings of brokers=" + unchecked + " could not be read: check that they follow");
        }
        return String.join("; ", doubts);
    }

    private boolean cutsBrokersOff(NodeConfig config) {
        return coveredBroker(config).isPresent() && TrustedProxies.isReachedDirectly(config);
    }

    private Optional<String> coveredBroker(NodeConfig config) {
        return TrustedProxies.coveredBroker(
                config,
                brokers(false).stream()
                        .flatMap(broker ->
                                broker.node(config.interBrokerListener().value()).stream())
                        .map(Node::host)
                        .toList());
    }

    /** Checks the other brokers' listener and login. Returns those that could not be asked. */
    private List<Integer> checkFollowers(ConfigChange change) {
        boolean keepsListeners = FollowerConfig.protocols(change.after())
                .entrySet()
                .containsAll(FollowerConfig.protocols(change.before()).entrySet());
        if (keepsListeners
                && change.keys().stream()
                        .noneMatch(key -> key.endsWith(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG))) {
            return List.of();
        }
        Set<Integer> unchecked = new TreeSet<>();
        brokers(false).forEach(broker -> unchecked.add(broker.id()));
        for (FollowerConfig follower : FollowerConfig.ask(probe(security), running(false))) {
            follower.check(change.before(), change.after());
            unchecked.remove(follower.id());
        }
        return List.copyOf(unchecked);
    }

    /** Checks that this broker could still connect to the others. */
    private void checkLeaders(OutgoingSecurity candidate, Set<String> keys) {
        ListenerName listener = candidate.settings().listener();
        for (BrokerRegistration broker : brokers(false)) {
            Endpoint endpoint = broker.listeners().get(listener.value());
            if (endpoint != null) {
                candidate.load(endpoint.securityProtocol());
            } else if (!listener.equals(security.settings().listener())) {
                throw new ConfigException("inter.broker.listener.name=" + listener.value()
                        + " is no listener of broker " + broker.id() + ": add it to all brokers first"
                        + (broker.fenced() ? ", or unregister that broker if it is gone" : ""));
            }
            if (keys.contains(listener.configPrefix() + SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)) {
                // A broker that changes to TLS later relies on these stores.
                candidate.load(SecurityProtocol.SSL);
            }
        }
        probe(candidate).requireNoWorseThan(security, running(OwnLogin.canBeProbed(candidate.settings(), keys)));
    }

    private Probe probe(OutgoingSecurity with) {
        return new Probe(with, Destinations.ofBrokers(cluster), Probe.TIMEOUT_MS);
    }

    private List<Node> running(boolean withLocal) {
        return brokers(withLocal).stream()
                .filter(broker -> !broker.fenced())
                .flatMap(broker -> broker.node(security.settings().listener().value()).stream())
                .toList();
    }

    private List<BrokerRegistration> brokers(boolean withLocal) {
        return cluster.get().brokers().values().stream()
                .filter(broker ->
                        withLocal || broker.id() != security.settings().config().nodeId())
                .sorted(Comparator.comparingInt(BrokerRegistration::id))
                .toList();
    }
}
