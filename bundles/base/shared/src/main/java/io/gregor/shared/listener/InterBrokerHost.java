package io.gregor.shared.listener;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.InterBrokerKeys;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;

/** Finds the value of <code>{host}</code>: the host that a node advertises to the other nodes. Immutable. */
final class InterBrokerHost {

    private InterBrokerHost() {}

    /**
     * Returns the host. If the inter-broker listener is the cluster's and has <code>{host}</code> itself, that stands for
     * the host of the file's inter-broker listener.
     *
     * @param own the node's own stored values
     * @param beneath the node's listeners without the cluster's
     */
    static String of(NodeConfig file, Map<String, String> cluster, Map<String, String> own, ListenerLists beneath) {
        if (!file.roles().contains(Role.BROKER)) {
            return file.advertisedListeners(Role.CONTROLLER).stream()
                    .findFirst()
                    .map(Endpoint::host)
                    .orElseGet(() -> host(Optional.empty()));
        }
        String name = listener(file, own);
        String ofFile = file.interBrokerListener().value();
        Supplier<String> fallback = () -> host(beneath.entry(name)
                .or(() -> beneath.entry(ofFile))
                .or(() -> ListenerLists.of(file).entry(ofFile)));
        Optional<ListenerEntry> ofCluster =
                ClusterListener.of(name, cluster).entryOf(new Placeholders(file.nodeId(), fallback));
        return ofCluster.isPresent() ? host(ofCluster) : fallback.get();
    }

    /** Returns the name of the inter-broker listener, which the node's own stored values may have changed. */
    static String listener(NodeConfig file, Map<String, String> own) {
        Map<String, Object> settings = new HashMap<>(file.values().originals());
        settings.putAll(own);
        return InterBrokerKeys.listener(settings).value();
    }

    /** Returns the advertised host. As in Kafka, an empty one stands for the machine's name. */
    private static String host(Optional<ListenerEntry> entry) {
        String host = entry.map(one -> ListenerEntry.host(one.advertised())).orElse("");
        try {
            return host.isEmpty() ? InetAddress.getLocalHost().getCanonicalHostName() : host;
        } catch (UnknownHostException unknown) {
            throw new ConfigException("{host} is not known, since this machine's own name has no address:"
                    + " give the inter-broker listener a host in advertised.listeners");
        }
    }
}
