package io.gregor.shared.network;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.GregorConfigs;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Utils;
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

    /**
     * Says so if the inter-broker listener would take this broker, or one on these hosts, for a load balancer. Looks
     * names up, but only if that listener has proxies.
     */
    public static Optional<String> coveredBroker(NodeConfig config, Collection<String> otherHosts) {
        if (!config.roles().contains(Role.BROKER)) {
            return Optional.empty();
        }
        String key = config.interBrokerListener().configPrefix() + KEY;
        AddressRanges proxies =
                AddressRanges.of(key, config.values().originals().getOrDefault(key, ""));
        if (proxies.ranges().isEmpty()) {
            return Optional.empty();
        }
        Stream<String> own =
                betweenBrokers(config, config.advertisedListeners(Role.BROKER)).map(Endpoint::host);
        return Stream.concat(own, otherHosts.stream())
                .flatMap(TrustedProxies::addresses)
                .filter(proxies::contain)
                .findFirst()
                .map(address -> key + " covers a broker's address=" + address.getHostAddress()
                        + " on the inter-broker listener, and brokers that connect directly cannot replicate without a"
                        + " PROXY header; list only the load balancers, or give them a listener of their own");
    }

    /** Whether the inter-broker listener advertises its own socket, so that no load balancer adds a header for brokers. */
    public static boolean isReachedDirectly(NodeConfig config) {
        return betweenBrokers(config, config.listeners(Role.BROKER))
                .anyMatch(bound -> betweenBrokers(config, config.advertisedListeners(Role.BROKER))
                        .filter(advertised -> advertised.port() == bound.port())
                        .flatMap(advertised -> addresses(advertised.host()))
                        .anyMatch(address -> accepts(bound, address)));
    }

    private static boolean accepts(Endpoint bound, InetAddress address) {
        if (!Utils.isBlank(bound.host()) && addresses(bound.host()).noneMatch(InetAddress::isAnyLocalAddress)) {
            return addresses(bound.host()).anyMatch(address::equals);
        }
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            return false;
        }
    }

    private static Stream<Endpoint> betweenBrokers(NodeConfig config, List<Endpoint> endpoints) {
        return endpoints.stream().filter(one -> one.listener()
                .equals(config.interBrokerListener().value()));
    }

    private static Stream<InetAddress> addresses(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(
                    Utils.isBlank(host) ? InetAddress.getLocalHost().getHostName() : host));
        } catch (UnknownHostException unknown) {
            return Stream.empty();
        }
    }
}
