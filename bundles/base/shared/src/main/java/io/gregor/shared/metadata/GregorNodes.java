package io.gregor.shared.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.VersionRange;

/**
 * Tells from the metadata which nodes run Gregor. Such a node registers one more supported feature. The feature is never
 * finalized, and its range includes 0, so every controller accepts it. A node without the feature runs Kafka. Immutable.
 */
public final class GregorNodes {
    private static final String FEATURE = "gregor.version";
    /** The level of this release, 0.6. */
    private static final int LEVEL = 6;

    /** The level of release 0.5, which is the oldest release that can run beside this one. */
    private static final int OLDEST_LEVEL = 5;

    private static final VersionRange RANGE = VersionRange.of(0, LEVEL);

    private GregorNodes() {}

    /** Returns the features that this node registers: Kafka's and the mark. */
    public static Map<String, VersionRange> marked(Map<String, VersionRange> features) {
        Map<String, VersionRange> all = new HashMap<>(features);
        all.put(FEATURE, RANGE);
        return all;
    }

    /** Whether this broker has registered with the mark. */
    public static boolean isGregor(BrokerRegistration broker) {
        return broker.supportedFeatures().containsKey(FEATURE);
    }

    /** Whether this controller has registered with the mark. */
    public static boolean isGregor(ControllerRegistration controller) {
        return controller.supportedFeatures().containsKey(FEATURE);
    }

    /** The ids of the registered brokers without the mark, fenced or not, in ascending order. */
    public static List<Integer> otherBrokers(ClusterImage cluster) {
        return cluster.brokers().values().stream()
                .filter(broker -> !isGregor(broker))
                .map(BrokerRegistration::id)
                .sorted()
                .toList();
    }

    /** Whether this node has registered with the mark. A node with both roles counts as its broker. */
    public static boolean isGregor(ClusterImage cluster, int nodeId) {
        return features(cluster).getOrDefault(nodeId, Map.of()).containsKey(FEATURE);
    }

    /** Whether all registered brokers and controllers, running or not, have the mark. */
    public static boolean areAllGregor(ClusterImage cluster) {
        return others(cluster).isEmpty();
    }

    /** Returns why no SCRAM user may be deleted now; empty if all nodes run Gregor. */
    public static Optional<String> againstScramDeletion(ClusterImage cluster) {
        return Optional.of(others(cluster))
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "nodes=" + nodes + " run Kafka, which can lose all SCRAM users when it replays a"
                        + " deletion; give this user a random password instead");
    }

    private static List<Integer> others(ClusterImage cluster) {
        Map<Integer, Map<String, VersionRange>> features = features(cluster);
        features.values().removeIf(own -> own.containsKey(FEATURE));
        return List.copyOf(features.keySet());
    }

    /** The ids of the nodes, running or not, that have last registered with a release that cannot run beside this one. */
    public static List<Integer> tooOld(ClusterImage cluster) {
        Map<Integer, Map<String, VersionRange>> features = features(cluster);
        features.values().removeIf(own -> own.getOrDefault(FEATURE, RANGE).max() >= OLDEST_LEVEL);
        return List.copyOf(features.keySet());
    }

    /** The ids of the nodes, running or not, that have last registered as Kafka or with an earlier release. */
    public static List<Integer> earlier(ClusterImage cluster) {
        Map<Integer, Map<String, VersionRange>> features = features(cluster);
        features.values()
                .removeIf(own -> own.containsKey(FEATURE) && own.get(FEATURE).max() >= LEVEL);
        return List.copyOf(features.keySet());
    }

    private static Map<Integer, Map<String, VersionRange>> features(ClusterImage cluster) {
        Map<Integer, Map<String, VersionRange>> features = new TreeMap<>();
        cluster.controllers().forEach((id, controller) -> features.put(id, controller.supportedFeatures()));
        cluster.brokers().forEach((id, broker) -> features.put(id, broker.supportedFeatures()));
        return features;
    }
}
