package io.gregor.shell.internal.config;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Follows the retention of topics through the steps of one state file. The defaults of the cluster, those of a node and a
 * topic's own settings each change in one step. Between two such steps, a topic has a mix that may delete records which it
 * keeps both before and after the file. Owned by the thread that runs the command.
 */
public final class RetentionCourse {
    private final Set<Integer> brokers;
    private final IntFunction<RetentionDefaults> present;
    private final Map<Integer, Map<String, @Nullable String>> ofNodes = new HashMap<>();
    private Map<String, @Nullable String> ofCluster = Map.of();

    RetentionCourse(Set<Integer> brokers, IntFunction<RetentionDefaults> present) {
        this.brokers = brokers;
        this.present = present;
    }

    /** Whether a broker's key is a default for what topics keep. */
    public static boolean isDefault(String key) {
        return Retention.KEYS.stream()
                .flatMap(ofTopic -> RetentionDefaults.synonyms(ofTopic).stream())
                .anyMatch(synonym -> synonym.name().equals(key));
    }

    /** Notes new defaults of the cluster; null deletes one. They change before those of the nodes, unless they only delete. */
    public void changesCluster(Map<String, @Nullable String> values) {
        ofCluster = values;
    }

    /** Notes new defaults of one node; null deletes one. */
    public void changesNode(int node, Map<String, @Nullable String> values) {
        if (!values.isEmpty()) {
            ofNodes.put(node, values);
        }
    }

    /**
     * Whether at no moment a topic deletes records that it keeps at both ends.
     *
     * @param before the topic's own settings now
     * @param after its own settings at the end
     * @param isTopicLast whether they change after all defaults, or else before them
     */
    public boolean keepsRecords(Map<String, String> before, Map<String, String> after, boolean isTopicLast) {
        if (ofCluster.isEmpty() && ofNodes.isEmpty()) {
            return true;
        }
        try {
            return brokers.stream().map(this::defaults).allMatch(course -> {
                Retention first = Retention.of(before, course.get(0));
                Retention last = Retention.of(after, course.get(course.size() - 1));
                return course.stream()
                        .map(defaults -> Retention.of(isTopicLast ? before : after, defaults))
                        .allMatch(between ->
                                Collections.disjoint(between.stricterThan(first), between.stricterThan(last)));
            });
        } catch (ConfigException refusedByItsDryRun) {
            return true;
        }
    }

    /** A broker's defaults at the beginning, between the two changes, and at the end. */
    private List<Map<String, String>> defaults(int broker) {
        RetentionDefaults first = present.apply(broker);
        Map<String, @Nullable String> ofNode = ofNodes.getOrDefault(broker, Map.of());
        RetentionDefaults between = ofCluster.values().stream().anyMatch(Objects::nonNull)
                ? first.with(Map.of(), ofCluster)
                : first.with(ofNode, Map.of());
        return Stream.of(first, between, first.with(ofNode, ofCluster))
                .map(defaults -> defaults.values(Set.of()))
                .toList();
    }
}
