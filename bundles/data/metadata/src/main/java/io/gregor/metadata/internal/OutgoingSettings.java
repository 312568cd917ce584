package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.raft.KRaftConfigs;

/**
 * The settings with which this node connects to the nodes of one role. Immutable.
 *
 * @param listener the listener that it connects to, whose prefix its stores and credentials have
 * @param protocol that listener's protocol in this node's configuration
 * @param mechanism the SASL mechanism with which it logs in
 */
public record OutgoingSettings(
        Role target, NodeConfig config, ListenerName listener, SecurityProtocol protocol, String mechanism) {

    /** For the inter-broker listener. */
    public static OutgoingSettings toBrokers(NodeConfig config) {
        return of(
                Role.BROKER,
                config,
                config.interBrokerListener(),
                BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG);
    }

    /** For the first controller listener. */
    public static OutgoingSettings toControllers(NodeConfig config) {
        return of(
                Role.CONTROLLER,
                config,
                config.controllerListeners().get(0),
                KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG);
    }

    private static OutgoingSettings of(Role target, NodeConfig config, ListenerName listener, String mechanismKey) {
        SecurityProtocol protocol = Objects.requireNonNullElseGet(
                config.values().effectiveListenerSecurityProtocolMap().get(listener),
                () -> SecurityProtocol.forName(listener.value()));
        return new OutgoingSettings(
                target, config, listener, protocol, config.values().getString(mechanismKey));
    }

    /** The same listener, stores and credentials with another protocol. */
    public OutgoingSettings with(SecurityProtocol next) {
        return new OutgoingSettings(target, config, listener, next, mechanism);
    }

    /** Whether this is a TLS or SASL key of the listener. */
    public boolean uses(String key) {
        String prefix = listener.configPrefix();
        return key.startsWith(prefix + "ssl.")
                || key.equals(prefix + GregorConfigs.SSL_ENGINE_CONFIG)
                || (key.startsWith(prefix) && key.indexOf("sasl.", prefix.length()) >= 0);
    }

    /** Whether this key can change the user or the password. */
    public boolean isLogin(String key) {
        return key.startsWith(listener.saslMechanismConfigPrefix(mechanism));
    }

    /** The node's values, overridden by the listener's. */
    Map<String, Object> values() {
        String prefix = listener.configPrefix();
        Map<String, Object> values = new HashMap<>(config.values().originals());
        values.putAll(config.values().originalsWithPrefix(prefix));
        values.putAll(config.values().valuesWithPrefixOverride(prefix));
        return values;
    }
}
