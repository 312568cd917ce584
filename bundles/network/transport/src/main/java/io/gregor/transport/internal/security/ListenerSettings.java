package io.gregor.transport.internal.security;

import io.gregor.api.security.ListenerSecurity;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.network.AddressRanges;
import io.gregor.shared.network.RelayRules;
import io.gregor.shared.network.TrustedProxies;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of one listener: the node's settings, overridden by {@code listener.name.<listener>.*}. Immutable.
 *
 * @param security the settings passed to the channel layer and the authenticator
 * @param networkThreads {@code num.network.threads}
 * @param channelLayer the layer's name; empty for the protocol's default
 * @param authenticator the authenticator's name; empty for the protocol's default
 * @param hasPrincipalBuilder whether {@code principal.builder.class} is set for it
 * @param isDrainedOnChange {@code gregor.listener.drain.on.change}
 * @param proxies {@code gregor.proxy.protocol.addresses}
 */
public record ListenerSettings(
        ListenerSecurity security,
        int networkThreads,
        String channelLayer,
        String authenticator,
        boolean hasPrincipalBuilder,
        boolean isDrainedOnChange,
        AddressRanges proxies) {
    private static final Logger LOGGER = LoggerFactory.getLogger(ListenerSettings.class);
    private static final String CLIENT_AUTH = BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG;
    private static final String NO_CLIENT_AUTH = "none";

    /** {@code gregor.relay.enable}. */
    public boolean isRelayed() {
        return RelayRules.isOn(security.settings().get(GregorConfigs.RELAY_ENABLE_CONFIG));
    }

    /** Returns the protocol that the controllers' listener accepts besides its own, while the cluster moves between the two. */
    public Optional<SecurityProtocol> secondProtocol() {
        return AcceptedProtocols.second(security.settings().get(AcceptedProtocols.SETTING), security.protocol());
    }

    public ListenerSettings withNetworkThreads(int count) {
        return new ListenerSettings(
                security, count, channelLayer, authenticator, hasPrincipalBuilder, isDrainedOnChange, proxies);
    }

    /** Reads the settings. Kafka's parsers load classes, so the context class loader must find the plugins' classes. */
    public static ListenerSettings of(Endpoint endpoint, AbstractKafkaConfig values) {
        ListenerName name = ListenerName.normalised(endpoint.listener());
        String prefix = name.configPrefix();
        Map<String, Object> settings = new HashMap<>();
        values.originals().forEach((key, value) -> {
            if (!key.startsWith(prefix)) {
                settings.put(key, value);
            }
        });
        values.originalsWithPrefix(prefix).forEach(settings::put);
        settings.putAll(typed(values, prefix));
        if (!values.controllerListenerNames().contains(name.value())) {
            settings.remove(AcceptedProtocols.SETTING);
        }
        SecurityProtocol own = endpoint.securityProtocol();
        if (own == SecurityProtocol.SASL_SSL
                || AcceptedProtocols.second(settings.get(AcceptedProtocols.SETTING), own)
                                .orElse(own)
                        == SecurityProtocol.SASL_SSL) {
            ignoreNodeClientAuth(settings, values.originals().containsKey(prefix + CLIENT_AUTH), name);
        }
        return new ListenerSettings(
                new ListenerSecurity(name, endpoint.securityProtocol(), Collections.unmodifiableMap(settings)),
                (Integer) settings.getOrDefault(
                        SocketServerConfigs.NUM_NETWORK_THREADS_CONFIG, values.numNetworkThreads()),
                name(settings, GregorConfigs.CHANNEL_LAYER_CONFIG),
                name(settings, GregorConfigs.AUTHENTICATOR_CONFIG),
                hasOwn(values.originals(), prefix, BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG),
                Boolean.parseBoolean(name(settings, GregorConfigs.LISTENER_DRAIN_ON_CHANGE_CONFIG)),
                TrustedProxies.of(name, values));
    }

    /** As in Kafka, the node's {@code ssl.client.auth} applies only to SSL. SASL_SSL needs the prefixed key. */
    private static void ignoreNodeClientAuth(Map<String, Object> settings, boolean hasOwn, ListenerName name) {
        if (!hasOwn && !NO_CLIENT_AUTH.equals(settings.put(CLIENT_AUTH, NO_CLIENT_AUTH))) {
            LOGGER.warn(
                    "{} is for listeners of SSL only, clients of SASL_SSL are not asked for a certificate: listener={};"
                            + " set {}{} to ask them",
                    CLIENT_AUTH,
                    name.value(),
                    name.configPrefix(),
                    CLIENT_AUTH);
        }
    }

    private static Map<String, Object> typed(AbstractKafkaConfig values, String prefix) {
        try {
            return values.valuesWithPrefixOverride(prefix);
        } catch (ConfigException e) {
            throw new ConfigException(prefix + "*: " + e.getMessage()); // Kafka's message omits the prefix
        }
    }

    private static String name(Map<String, Object> settings, String key) {
        Object name = settings.get(key);
        return name == null ? "" : name.toString().strip();
    }

    private static boolean hasOwn(Map<String, Object> typed, String prefix, String key) {
        return typed.containsKey(key) || typed.containsKey(prefix + key);
    }
}
