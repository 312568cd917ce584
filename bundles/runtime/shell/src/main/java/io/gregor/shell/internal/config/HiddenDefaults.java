package io.gregor.shell.internal.config;

import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.listener.ListenerLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Names the nodes on which a change of cluster defaults has no effect, because they have stored values of their own. It
 * reads the metadata, so it also knows those of a node that is down. Immutable.
 */
record HiddenDefaults(MetadataImage image) {
    /** A listener's value of these applies besides the node's, and not in its place. */
    private static final Set<String> FURTHER_LIMITS =
            Set.of(SocketServerConfigs.MAX_CONNECTIONS_CONFIG, SocketServerConfigs.MAX_CONNECTION_CREATION_RATE_CONFIG);

    /** Returns a warning for each such node; null deletes a default. */
    List<String> warnings(Map<String, @Nullable String> defaults) {
        List<String> keys = defaults.keySet().stream()
                .filter(key -> !goesWithItsListener(key, defaults))
                .map(ListenerLayoutKeys::expanded)
                .filter(key -> !ListenerLayoutKeys.LISTS.contains(key)) // the cluster's addresses prevail
                .toList();
        Set<Integer> brokers = image.cluster().brokers().keySet();
        Set<Integer> nodes = new TreeSet<>(brokers);
        nodes.addAll(image.cluster().controllers().keySet());
        List<String> warnings = new ArrayList<>();
        for (int id : nodes) {
            Map<String, String> stored = image.configs()
                    .configMapForResource(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id)));
            String hiding = ListenerLayout.keysWithoutCopies(stored).stream()
                    .filter(own -> keys.stream().anyMatch(key -> hides(own, key)))
                    .collect(Collectors.joining(" "));
            if (!hiding.isEmpty()) {
                warnings.add((brokers.contains(id) ? "broker=" : "controller=") + id
                        + " keeps its own value, until you run config:unset " + hiding + " there");
            }
        }
        return warnings;
    }

    /** The removal of a listener has its own warning about what the brokers keep. */
    private static boolean goesWithItsListener(String key, Map<String, @Nullable String> defaults) {
        if (!ListenerLayoutKeys.isOfCluster(key)) {
            return false;
        }
        String address = ListenerLayoutKeys.ofCluster(ListenerLayoutKeys.listener(key), ListenerLayoutKeys.ADDRESS);
        return defaults.get(key) == null && defaults.containsKey(address);
    }

    private static boolean hides(String own, String key) {
        return DynamicBrokerConfig.brokerConfigSynonyms(own, false).contains(key)
                || (ListenerKey.bare(own).equals(key)
                        && ListenerOption.of(key).effect() != ListenerOption.Effect.NONE
                        && !FURTHER_LIMITS.contains(key));
    }
}
