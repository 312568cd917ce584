package io.gregor.console.internal.access;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * Checks passwords against the JAAS configurations of the broker's listeners that take a PLAIN password alone. Shared:
 * any thread.
 */
public final class PlainUsers {
    private static final String PLAIN = "PLAIN";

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
                && PasswordListeners.of(now, Role.BROKER, PLAIN).stream()
                        .flatMap(listener -> passwordOf(name, listener, now).stream())
                        .anyMatch(known -> MessageDigest.isEqual(password, known.getBytes(StandardCharsets.UTF_8)));
    }

    private static Optional<String> passwordOf(String name, ListenerName listener, NodeConfig now) {
        String key = ListenerName.saslMechanismPrefix(PLAIN) + SaslConfigs.SASL_JAAS_CONFIG;
        Object jaas = now.values().originalsWithPrefix(listener.configPrefix()).get(key);
        try {
            Map<String, Object> settings =
                    jaas == null ? Map.of() : Map.of(key, ConfigDef.parseType(key, jaas, ConfigDef.Type.PASSWORD));
            return Optional.ofNullable(JaasContext.configEntryOption(
                    JaasContext.loadServerContext(listener, PLAIN, settings).configurationEntries(),
                    "user_" + name,
                    PlainLoginModule.class.getName()));
        } catch (KafkaException | IllegalArgumentException | SecurityException unusable) {
            // The listener cannot be set up either, and has logged why.
            return Optional.empty();
        }
    }
}
