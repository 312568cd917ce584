package io.gregor.shared.network;

import io.gregor.shared.keys.GregorConfigs;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/** Reads {@code gregor.proxy.protocol.addresses}. Immutable. */
public final class TrustedProxies {
    private static final String KEY = GregorConfigs.PROXY_PROTOCOL_ADDRESSES_CONFIG;

    private TrustedProxies() {}

    /** Those of a listener. Throws a {@link ConfigException} for a value that could cut the nodes off their controller. */
    public static AddressRanges of(ListenerName listener, AbstractKafkaConfig values) {
        Map<String, Object> given = values.originals();
        if (!AddressRanges.of(KEY, given.getOrDefault(KEY, "")).ranges().isEmpty()) {
            throw new ConfigException(KEY + " is for one listener; write listener.name.NAME." + KEY);
        }
        String key = listener.configPrefix() + KEY;
        AddressRanges proxies = AddressRanges.of(key, given.getOrDefault(key, ""));
        if (!proxies.ranges().isEmpty() && values.controllerListenerNames().contains(listener.value())) {
            throw new ConfigException(
                    key + " cannot be set for a controller's listener; let the nodes reach it directly");
        }
        return proxies;
    }
}
