package io.gregor.tools.check;

import io.gregor.api.security.ListenerSecurity;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.security.ListenerCheck;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.network.RelayRules;
import io.gregor.shared.network.TrustedProxies;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** Has the security bundles check a listener of a configuration. Immutable. */
final class SecuredListeners {
    private static final String CLIENT_AUTH = BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG;

    private SecuredListeners() {}

    /** Returns the refusals, by their texts. */
    static Map<String, KafkaException> check(Endpoint endpoint, NodeConfig config, Findings findings) {
        try {
            RelayRules.check(endpoint, config);
            return check(security(endpoint, config.values()), config, findings);
        } catch (ConfigException ofPrefixedKey) {
            return Map.of(findings.reason(ofPrefixedKey), ofPrefixedKey);
        }
    }

    private static Map<String, KafkaException> check(ListenerSecurity security, NodeConfig config, Findings findings) {
        Map<String, KafkaException> refusals = new LinkedHashMap<>();
        String subject = "listener " + security.listener().value();
        try {
            TrustedProxies.of(security.listener(), config.values());
        } catch (KafkaException refusal) {
            refusals.put(findings.reason(refusal), refusal);
        }
        if (Stream.of(GregorConfigs.CHANNEL_LAYER_CONFIG, GregorConfigs.AUTHENTICATOR_CONFIG)
                .anyMatch(key ->
                        !Objects.toString(security.settings().get(key), "").isBlank())) {
            findings.unchecked(subject + ", which a plugin secures", "");
            return refusals;
        }
        for (ListenerCheck rules : ServiceLoader.load(ListenerCheck.class)) {
            try {
                rules.check(security, security.listener().equals(config.interBrokerListener()))
                        .ifPresent(result -> findings.fine(subject + ": " + result));
                rules.unchecked(security).forEach(part -> findings.unchecked(subject + ": " + part, ""));
            } catch (KafkaException refusal) {
                refusals.put(findings.reason(refusal), refusal);
            }
        }
        return refusals;
    }

    private static ListenerSecurity security(Endpoint endpoint, AbstractKafkaConfig values) {
        ListenerName name = ListenerName.normalised(endpoint.listener());
        Map<String, Object> own = values.originalsWithPrefix(name.configPrefix());
        Map<String, Object> settings = new HashMap<>(values.originals());
        settings.putAll(own);
        settings.putAll(values.valuesWithPrefixOverride(name.configPrefix()));
        if (endpoint.securityProtocol() == SecurityProtocol.SASL_SSL && !own.containsKey(CLIENT_AUTH)) {
            settings.put(CLIENT_AUTH, "none");
        }
        return new ListenerSecurity(name, endpoint.securityProtocol(), settings);
    }
}
