package io.gregor.transport.internal.listener;

import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.listener.AcceptedProtocols;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.config.DynamicBrokerConfig;

/**
 * The security keys that Kafka lets change without a listener prefix, and the listeners that inherit them. Key stores
 * and trust stores are not among them. Immutable.
 */
public final class SecurityDefaults {
    private static final String SSL = "ssl.";
    private static final String SASL = "sasl.";

    private SecurityDefaults() {}

    public static boolean contain(String key) {
        return (key.startsWith(SSL)
                        || key.startsWith(SASL)
                        || key.equals(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG))
                && DynamicBrokerConfig.ALL_DYNAMIC_CONFIGS.contains(key)
                && !DynamicBrokerConfig.DYNAMIC_SECURITY_CONFIGS.contains(key);
    }

    /** Whether the listener's protocol uses this default, and the listener has no value of its own. */
    public static boolean isInherited(Endpoint endpoint, String key, NodeConfig config) {
        String ownKey = ListenerName.normalised(endpoint.listener()).configPrefix() + key;
        return contain(key)
                && isUsed(endpoint, key)
                && !config.values().originals().containsKey(ownKey);
    }

    public static boolean hasSasl(Endpoint endpoint) {
        return AcceptedProtocols.hasSasl(endpoint.securityProtocol());
    }

    private static boolean isUsed(Endpoint endpoint, String key) {
        if (key.startsWith(SSL)) {
            SecurityProtocol protocol = endpoint.securityProtocol();
            return protocol == SecurityProtocol.SSL
                    || (protocol == SecurityProtocol.SASL_SSL
                            && !key.equals(BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG));
        }
        return !key.startsWith(SASL) || hasSasl(endpoint);
    }
}
