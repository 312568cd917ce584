package io.gregor.transport.internal.change;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.EnabledMechanisms;
import io.gregor.transport.internal.listener.SecurityDefaults;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.KRaftConfigs;

/**
 * Refuses dynamic values with which no client could connect, or no node could reach the controller. Nobody could change
 * such a value back, and the node would not start again. The rules also hold for stored values, which are then not
 * applied. Immutable.
 */
final class LockOutRules {
    private static final String IDLE = SocketServerConfigs.CONNECTIONS_MAX_IDLE_MS_CONFIG;
    private static final String MECHANISMS = BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG;
    private static final String INTER_BROKER_MECHANISM =
            BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG;
    private static final String CONTROLLER_MECHANISM = KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG;

    private static final Map<String, Integer> LEAST = Map.ofEntries(
            Map.entry(SocketServerConfigs.MAX_CONNECTIONS_CONFIG, 1),
            Map.entry(SocketServerConfigs.MAX_CONNECTION_CREATION_RATE_CONFIG, 1),
            Map.entry(SocketServerConfigs.SOCKET_REQUEST_MAX_BYTES_CONFIG, 1_024),
            Map.entry(IDLE, 100));

    /** Both ends must agree on these, and the connections that nodes open keep the values of their files. */
    private static final List<String> NEGOTIATED = List.of(
            BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG,
            SslConfigs.SSL_PROTOCOL_CONFIG,
            SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG,
            SslConfigs.SSL_CIPHER_SUITES_CONFIG);

    private LockOutRules() {}

    /** Checks the limits among the changed keys. */
    static void checkLimits(ConfigChange change) {
        Map<String, ?> values = change.after().values().values();
        LEAST.forEach((key, least) -> {
            if (change.keys().contains(key) && values.get(key) instanceof Number value) {
                boolean isUnlimited = key.equals(IDLE) && value.longValue() < 0;
                if (value.longValue() < least && !isUnlimited) {
                    throw new ConfigException(
                            key + "=" + value + " must be at least " + least + ", or no client could change it back");
                }
            }
        });
    }

    /** Checks the security settings of the listener at which nodes reach this role. */
    static void checkSecurity(Role role, ConfigChange change) {
        NodeConfig after = change.after();
        ListenerName name = role == Role.BROKER
                ? after.interBrokerListener()
                : after.controllerListeners().get(0);
        for (Endpoint endpoint : after.listeners(role)) {
            if (ListenerName.normalised(endpoint.listener()).equals(name)) {
                if (role == Role.BROKER) {
                    checkInterBroker(endpoint, change);
                } else {
                    checkTls(endpoint, change);
                    if (SecurityDefaults.hasSasl(endpoint)
                            && AcceptedProtocols.hasSasl(
                                    AcceptedProtocols.of(change.before()).called())) {
                        checkSasl(name, CONTROLLER_MECHANISM, change);
                    }
                }
            }
        }
    }

    /** Outgoing connections read all their settings again for a new listener, protocol or mechanism. */
    private static void checkInterBroker(Endpoint endpoint, ConfigChange change) {
        NodeConfig after = change.after();
        ListenerName name = after.interBrokerListener();
        if (name.equals(change.before().interBrokerListener())
                && after.interBrokerProtocol() == change.before().interBrokerProtocol()) {
            checkTls(endpoint, change);
        }
        String mechanism = after.values().getString(INTER_BROKER_MECHANISM);
        if (SecurityDefaults.hasSasl(endpoint) && !isEnabled(mechanism, name, after)) {
            throw new ConfigException(INTER_BROKER_MECHANISM + "=" + mechanism + " must be in " + MECHANISMS
                    + " of the listener " + name.value() + ", since brokers log in with it");
        }
    }

    private static void checkTls(Endpoint endpoint, ConfigChange change) {
        for (String key : NEGOTIATED) {
            if (change.keys().contains(key) && SecurityDefaults.isInherited(endpoint, key, change.after())) {
                throw new ConfigException(key + " would also change the listener " + endpoint.listener()
                        + ", and nodes connect to it with the settings of their files: set listener.name.<listener>."
                        + key + " for each listener that is meant");
            }
        }
    }

    private static void checkSasl(ListenerName listener, String mechanismKey, ConfigChange change) {
        String mechanism = change.before().values().getString(mechanismKey);
        boolean isDisabled =
                isEnabled(mechanism, listener, change.before()) && !isEnabled(mechanism, listener, change.after());
        if (isDisabled || change.keys().contains(mechanismKey)) {
            throw new ConfigException(mechanismKey + "=" + mechanism + " must stay, and be in " + MECHANISMS
                    + " of the listener " + listener.value()
                    + ", since nodes log in with it: change it in server.properties and restart");
        }
    }

    private static boolean isEnabled(String mechanism, ListenerName listener, NodeConfig config) {
        return EnabledMechanisms.of(listener, config.values()).contains(mechanism);
    }
}
