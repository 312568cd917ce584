package io.gregor.shared.metadata;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final VersionRange RANGE = VersionRange.of(0, TOPIC_SETTINGS);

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
        VersionRange range = features.get(FEATURE);
        return range != null && range.max() >= TOPIC_SETTINGS;
    }

    /** The ids of the registered brokers, fenced or not, that would serve a guarded topic without its filters. */
    public static List<Integer> brokersWithoutGuards(ClusterImage cluster) {
        return cluster.brokers().values().stream()
                .filter(broker -> !knowsTopicSettings(broker.supportedFeatures()))
                .map(BrokerRegistration::id)
                .sorted()
                .toList();
    }
}
