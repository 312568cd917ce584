package io.gregor.shared.keys;

import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.config.ReplicationConfigs;

/** The two keys that choose the inter-broker listener. Immutable. */
public final class InterBrokerKeys {
    private static final String NAME = ReplicationConfigs.INTER_BROKER_LISTENER_NAME_CONFIG;
    private static final String PROTOCOL = ReplicationConfigs.INTER_BROKER_SECURITY_PROTOCOL_CONFIG;

    private InterBrokerKeys() {}

    /** Whether this key is one of them. */
    public static boolean contain(String key) {
        return key.equals(NAME) || key.equals(PROTOCOL);
    }

    /** The inter-broker listener of a node with these settings. */
    public static ListenerName listener(Map<String, ?> settings) {
        String byProtocol = Objects.toString(settings.get(PROTOCOL), SecurityProtocol.PLAINTEXT.name);
        return ListenerName.normalised(Objects.toString(settings.get(NAME), byProtocol));
    }
}
