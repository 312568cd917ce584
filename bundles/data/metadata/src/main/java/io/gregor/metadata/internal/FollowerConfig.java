package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.InterBrokerKeys;
import io.gregor.shared.listener.AcceptedProtocols;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * The settings of another broker, which tell whether it could still connect to this one after a change. Immutable.
 *
 * @param values the keys that it has set; secrets are empty
 */
record FollowerConfig(int id, Map<String, String> values) {
    private static final String MECHANISM = BrokerSecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL_CONFIG;
    private static final String MECHANISMS = BrokerSecurityConfigs.SASL_ENABLED_MECHANISMS_CONFIG;

    /** Returns the settings of those brokers that respond and permit DescribeConfigs. */
    static List<FollowerConfig> ask(Probe probe, List<Node> brokers) {
        List<FollowerConfig> found = new ArrayList<>();
        probe.ask(brokers, FollowerConfig::request).responses().forEach((id, response) -> {
            DescribeConfigsResult result =
                    ((DescribeConfigsResponse) response).data().results().get(0);
            if (result.errorCode() == Errors.NONE.code()) {
                Map<String, String> values = new HashMap<>();
                result.configs().stream()
                        .filter(entry ->
                                entry.configSource() != DescribeConfigsResponse.ConfigSource.DEFAULT_CONFIG.id())
                        .filter(entry -> entry.value() != null || !InterBrokerKeys.contain(entry.name()))
                        .forEach(entry -> values.put(entry.name(), Objects.toString(entry.value(), "")));
                found.add(new FollowerConfig(id, values));
            }
        });
        return found;
    }

    private static DescribeConfigsRequest.Builder request(Node broker) {
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(broker.idString())
                .setConfigurationKeys(null);
        return new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(resource)));
    }

    /** The protocols of a broker's advertised listeners, by name. */
    static Map<String, SecurityProtocol> protocols(NodeConfig config) {
        return config.advertisedListeners(Role.BROKER).stream()
                .collect(Collectors.toMap(Endpoint::listener, Endpoint::securityProtocol));
    }

    /** Throws a ConfigException if this change of the local broker would lock the other one out. */
    void check(NodeConfig before, NodeConfig after) {
        ListenerName listener = InterBrokerKeys.listener(values);
        SecurityProtocol previous = protocols(before).get(listener.value());
        SecurityProtocol next = protocols(after).get(listener.value());
        if (previous == null) {
            return;
        }
        if (next == null) {
            throw new ConfigException("listener=" + listener.value() + " cannot be removed, broker " + id
                    + " replicates over it: change inter.broker.listener.name on all brokers first");
        }
        Map<String, Object> own = after.values().valuesWithPrefixOverride(listener.configPrefix());
        if (AcceptedProtocols.hasTls(next) && next != previous) {
            requireAsHere(
                    own, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
            if ("required".equals(own.get(BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG))) {
                requireAsHere(own, SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, SslConfigs.SSL_KEYSTORE_KEY_CONFIG);
            }
        }
        if (AcceptedProtocols.hasSasl(next)) {
            String mechanism = values.getOrDefault(MECHANISM, SaslConfigs.DEFAULT_SASL_MECHANISM);
            if (own.get(MECHANISMS) instanceof List<?> enabled && !enabled.contains(mechanism)) {
                throw new ConfigException("broker " + id + " logs in with " + MECHANISM + "=" + mechanism
                        + ", which listener=" + listener.value() + " would not accept: set it to one of " + enabled
                        + " on all brokers first");
            }
            if (!AcceptedProtocols.hasSasl(previous)) {
                requireAsHere(own, ListenerName.saslMechanismPrefix(mechanism) + SaslConfigs.SASL_JAAS_CONFIG);
            }
        }
    }

    /** If the local broker needs none of these keys, the JVM's defaults may serve the other one too. */
    private void requireAsHere(Map<String, Object> own, String... alternatives) {
        String prefix = InterBrokerKeys.listener(values).configPrefix();
        if (Stream.of(alternatives).anyMatch(key -> own.get(key) != null)
                && Stream.of(alternatives)
                        .noneMatch(key -> values.containsKey(key) || values.containsKey(prefix + key))) {
            throw new ConfigException("broker " + id + " could not follow the new protocol without " + prefix
                    + alternatives[0] + ": set it on all brokers first");
        }
    }
}
