package io.gregor.console.internal.access;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * Checks passwords against the JAAS configurations of the broker's listeners that offer PLAIN with Kafka's own callback
 * handler. Shared: any thread.
 */
public final class PlainUsers {
    private static final String PLAIN = "PLAIN";
    private static final String HANDLER =
            ListenerName.saslMechanismPrefix(PLAIN) + BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG;

    private final Supplier<NodeConfig> config;

    /** Reads the settings that are in effect at each check. */
    public PlainUsers(Supplier<NodeConfig> config) {
        this.config = config;
    }

    /** Returns the user if one of the listeners would accept the password. */
    public Optional<User> check(String name, String password) {
        byte[] given = password.getBytes(StandardCharsets.UTF_8);
        return isAccepted(name, given)
                ? Optional.of(new User(name, false, () -> isAccepted(name, given)))
                : Optional.empty();
    }

    private boolean isAccepted(String name, byte[] password) {
        NodeConfig now = config.get();
        return now.roles().contains(Role.BROKER)
                && now.listeners(Role.BROKER).stream()
                        .flatMap(listener -> passwordOf(name, listener, now).stream())
                        .anyMatch(known -> MessageDigest.isEqual(password, known.getBytes(StandardCharsets.UTF_8)));
    }

    private static Optional<String> passwordOf(String name, Endpoint endpoint, NodeConfig now) {
        SecurityProtocol protocol = endpoint.securityProtocol();
        if (protocol != SecurityProtocol.SASL_PLAINTEXT && protocol != SecurityProtocol.SASL_SSL) {
            return Optional.empty();
        }
        ListenerName listener = ListenerName.normalised(endpoint.listener());
        Map<String, Object> settings = now.values().valuesWithPrefixOverride(listener.configPrefix());
        boolean isOffered = settings.get(BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG) instanceof List<?> all
                && all.contains(PLAIN);
        boolean hasOtherAuthenticator =
                now.values().originals().containsKey(listener.configPrefix() + "gregor.authenticator");
        if (!isOffered || hasOtherAuthenticator || settings.get(HANDLER) != null) {
            return Optional.empty();
        }
        return Optional.ofNullable(JaasContext.configEntryOption(
                JaasContext.loadServerContext(listener, PLAIN, settings).configurationEntries(),
                "user_" + name,
                PlainLoginModule.class.getName()));
    }
}
