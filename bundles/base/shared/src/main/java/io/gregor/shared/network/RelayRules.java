package io.gregor.shared.network;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/** Reads {@code gregor.relay.enable}, and knows what a listener needs for it on one node. Immutable. */
public final class RelayRules {
    private static final String KEY = GregorConfigs.RELAY_ENABLE_CONFIG;

    /** What Java sends as a server name: labels with at least one dot, of which the last is no number. */
    private static final Pattern SERVER_NAME = Pattern.compile("(?:[a-z0-9-]++\\.)++(?!\\d++$)[a-z0-9-]++");

    private RelayRules() {}

    /** Whether a value of the key turns the relay on. */
    public static boolean isOn(@Nullable Object value) {
        return Boolean.parseBoolean(String.valueOf(value).strip());
    }

    /** The names of the broker's listeners that have the key. */
    public static List<String> listeners(NodeConfig config) {
        Map<String, Object> given = config.values().originals();
        return config.listeners(Role.BROKER).stream()
                .map(Endpoint::listener)
                .filter(name -> isOn(given.get(key(name))))
                .toList();
    }

    public static String key(String listener) {
        return ListenerName.normalised(listener).configPrefix() + KEY;
    }

    /** A host in the form in which two are compared. Clients do not keep capitals. */
    public static String serverName(@Nullable String host) {
        return Objects.toString(host, "").toLowerCase(Locale.ROOT);
    }

    /** The name that a listener advertises, as a {@link #serverName}. */
    public static String advertisedName(NodeConfig config, String listener) {
        return config.advertisedListeners(Role.BROKER).stream()
                .filter(advertised -> advertised.listener().equals(listener))
                .map(advertised -> serverName(advertised.host()))
                .findFirst()
                .orElse("");
    }

    /** The reason against brokers, given as their ids, that clients could not tell apart. */
    public static String sameName(String brokers, String listener, String name) {
        return "broker=" + brokers + " advertise listener=" + listener + " with the same name=" + name
                + ", and the relay tells brokers apart by their names alone; advertise names such as b{node}.kafka.example.com";
    }

    /** Throws a {@link ConfigException} if a listener has the key, and cannot relay. */
    public static void check(Endpoint bound, NodeConfig config) {
        Map<String, Object> given = config.values().originals();
        if (isOn(given.get(KEY))) {
            throw new ConfigException(KEY + " is for one listener; write listener.name.NAME." + KEY);
        }
        if (isOn(given.get(key(bound.listener())))) {
            obstacle(bound, config).ifPresent(reason -> {
                throw new ConfigException(key(bound.listener()) + "=true " + reason);
            });
        }
    }

    private static Optional<String> obstacle(Endpoint bound, NodeConfig config) {
        ListenerName name = ListenerName.normalised(bound.listener());
        String layer = GregorConfigs.CHANNEL_LAYER_CONFIG;
        Map<String, Object> given = config.values().originals();
        String host = advertisedName(config, bound.listener());
        if (config.controllerListeners().contains(name) || name.equals(config.interBrokerListener())) {
            return Optional.of(
                    "cannot be set for a listener between the nodes; give the clients a listener of their own");
        } else if (bound.securityProtocol() != SecurityProtocol.SSL
                && bound.securityProtocol() != SecurityProtocol.SASL_SSL) {
            return Optional.of("needs the protocol SSL or SASL_SSL, because only a TLS greeting names its broker");
        } else if (!Objects.toString(given.getOrDefault(name.configPrefix() + layer, given.get(layer)), "")
                .isBlank()) {
            return Optional.of("needs Gregor's own TLS; unset " + layer);
        } else if (!SERVER_NAME.matcher(host).matches()) {
            return Optional.of(
                    "needs an advertised name such as b{node}.kafka.example.com, and not host=" + host
                            + ": Java clients send no server name for an IP address, for a name without a dot, or for one with an underscore or a dot at its end");
        } else if (config.values().getPassword(GregorConfigs.CLUSTER_SECRET_CONFIG) == null) {
            return Optional.of("needs " + GregorConfigs.CLUSTER_SECRET_CONFIG
                    + ": put the same random value into the properties file of every node, and restart them");
        }
        return Optional.empty();
    }
}
