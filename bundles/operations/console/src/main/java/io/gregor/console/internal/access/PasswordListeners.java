package io.gregor.console.internal.access;

import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslClientAuth;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Finds the listeners on which a password alone logs a user in: they offer its mechanism, check it with Kafka's own code,
 * and require no client certificate. It reads the settings as texts, because Kafka's parser would load the classes that
 * any listener names, and fail for all users if one is missing. Immutable.
 */
public final class PasswordListeners {
    private static final List<String> OF_PLUGINS = List.of("gregor.authenticator", "gregor.channel.layer");

    private PasswordListeners() {}

    /** Whether any listener takes a password of SCRAM or PLAIN. */
    public static boolean exist(NodeConfig config) {
        return Stream.concat(Stream.of(PlainSaslServer.PLAIN_MECHANISM), ScramMechanism.mechanismNames().stream())
                .anyMatch(mechanism -> config.roles().stream()
                        .anyMatch(role -> !of(config, role, mechanism).isEmpty()));
    }

    static List<ListenerName> of(NodeConfig config, Role role, String mechanism) {
        return config.listeners(role).stream()
                .filter(listener -> takesPasswordAlone(listener, mechanism, config))
                .map(PasswordListeners::name)
                .toList();
    }

    private static boolean takesPasswordAlone(Endpoint listener, String mechanism, NodeConfig config) {
        SecurityProtocol protocol = listener.securityProtocol();
        if (protocol != SecurityProtocol.SASL_PLAINTEXT && protocol != SecurityProtocol.SASL_SSL) {
            return false;
        }
        String prefix = name(listener).configPrefix();
        Map<String, Object> own = config.values().originalsWithPrefix(prefix);
        Object enabled = own.getOrDefault(
                SASL_ENABLED_MECHANISMS_CONFIG, config.values().getList(SASL_ENABLED_MECHANISMS_CONFIG));
        return ConfigDef.parseType(SASL_ENABLED_MECHANISMS_CONFIG, enabled, ConfigDef.Type.LIST)
                        instanceof List<?> offered
                && offered.contains(mechanism)
                && own.get(ListenerName.saslMechanismPrefix(mechanism) + SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG)
                        == null
                && OF_PLUGINS.stream().noneMatch(own::containsKey)
                && !(protocol == SecurityProtocol.SASL_SSL && requiresCertificate(own));
    }

    /** As in Kafka, SASL_SSL ignores {@code ssl.client.auth} without the listener's prefix. */
    private static boolean requiresCertificate(Map<String, Object> own) {
        return SslClientAuth.forConfig(
                        String.valueOf(own.get(SSL_CLIENT_AUTH_CONFIG)).strip())
                == SslClientAuth.REQUIRED;
    }

    private static ListenerName name(Endpoint listener) {
        return ListenerName.normalised(listener.listener());
    }
}
