package io.gregor.shared.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.VersionRange;

/**
 * Tells from the metadata which nodes run Gregor. Such a node registers one more supported feature. The feature is never
 * finalized, and its range includes 0, so every controller accepts it. A node without it runs Kafka, or a release of
 * Gregor that takes no calls from other nodes. Immutable.
 */
public final class GregorNodes {
    private static final String FEATURE = "gregor.version";
    /** From this level on, a controller stores the settings of plugins on topics, and a broker obeys their guards. */
    private static final int TOPIC_SETTINGS = 2;

    /** From this level on, a node tells the others whether it is about to stop. */
    private static final int STOP_INTENTS = 3;

    /** From this level on, a broker opens the listeners that the cluster defaults define. */
    private static final int CLUSTER_LISTENERS = 4;

    /** From this level on, a node tells the topic settings that tools have set from those of Gregor's commands. */
    private static final int TOOL_MARKS = 4;

    /** From this level on, a node follows the cluster's record of plugins. */
    private static final int PLUGIN_RECORD = 5;

    /** From this level on, a broker relays connections. */
    private static final int RELAY = 5;

    private static final VersionRange RANGE = VersionRange.of(0, PLUGIN_RECORD);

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

    /** Whether a node with these supported features knows the settings of plugins on topics. */
    public static boolean knowsTopicSettings(Map<String, VersionRange> features) {
        return hasLevel(features, TOPIC_SETTINGS);
    }

    /** Whether this node has registered as one that tells whether it is about to stop. */
    public static boolean tellsStopIntent(ClusterImage cluster, int nodeId) {
        BrokerRegistration broker = cluster.broker(nodeId);
        ControllerRegistration controller = cluster.controllers().get(nodeId);
        return broker != null
                ? hasLevel(broker.supportedFeatures(), STOP_INTENTS)
                : controller != null && hasLevel(controller.supportedFeatures(), STOP_INTENTS);
    }

    private static boolean hasLevel(Map<String, VersionRange> features, int level) {
        VersionRange range = features.get(FEATURE);
        return range != null && range.max() >= level;
    }

    /** The ids of the registered brokers, fenced or not, that would serve a guarded topic without its filters. */
    public static List<Integer> brokersWithoutGuards(ClusterImage cluster) {
        return brokersBelow(cluster, TOPIC_SETTINGS);
    }

    /** The ids of the registered brokers, fenced or not, that would ignore a listener of the cluster. */
    public static List<Integer> brokersWithoutClusterListeners(ClusterImage cluster) {
        return brokersBelow(cluster, CLUSTER_LISTENERS);
    }

    /** The ids of the registered brokers, fenced or not, that would serve a connection which is meant for another. */
    public static List<Integer> brokersWithoutRelay(ClusterImage cluster) {
        return brokersBelow(cluster, RELAY);
    }

    /** Whether all registered brokers and controllers, running or not, know which topic settings tools have set. */
    public static boolean allKnowToolMarks(ClusterImage cluster) {
        return brokersBelow(cluster, TOOL_MARKS).isEmpty()
                && cluster.controllers().values().stream()
                        .allMatch(controller -> hasLevel(controller.supportedFeatures(), TOOL_MARKS));
    }

    /** The ids of the registered nodes, running or not, that run Gregor but know no record of plugins. */
    public static List<Integer> withoutPluginRecord(ClusterImage cluster) {
        Map<Integer, Map<String, VersionRange>> features = new TreeMap<>();
        cluster.controllers().forEach((id, controller) -> features.put(id, controller.supportedFeatures()));
        cluster.brokers().forEach((id, broker) -> features.put(id, broker.supportedFeatures()));
        features.values().removeIf(own -> !own.containsKey(FEATURE) || hasLevel(own, PLUGIN_RECORD));
        return List.copyOf(features.keySet());
    }

    private static List<Integer> brokersBelow(ClusterImage cluster, int level) {
        return cluster.brokers().values().stream()
                .filter(broker -> !hasLevel(broker.supportedFeatures(), level))
                .map(BrokerRegistration::id)
                .sorted()
                .toList();
    }
}
