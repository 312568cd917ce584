package io.gregor.node.internal.config;

import io.gregor.shared.properties.DeployFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.apache.kafka.server.config.ServerConfigs;
import org.apache.kafka.server.config.ServerLogConfigs;
import org.apache.kafka.server.metrics.MetricConfigs;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Checks at start-up that the configured authorizer, policy, replica selector and reporter classes exist. The context
 * class loader must be the plugin class loader. Immutable.
 */
final class NamedClasses {
    private static final Map<String, Class<?>> TYPES = new TreeMap<>(Map.of(
            ServerConfigs.AUTHORIZER_CLASS_NAME_CONFIG,
            Authorizer.class,
            ServerLogConfigs.CREATE_TOPIC_POLICY_CLASS_NAME_CONFIG,
            CreateTopicPolicy.class,
            ServerLogConfigs.ALTER_CONFIG_POLICY_CLASS_NAME_CONFIG,
            AlterConfigPolicy.class,
            ReplicationConfigs.REPLICA_SELECTOR_CLASS_CONFIG,
            ReplicaSelector.class,
            MetricConfigs.METRIC_REPORTER_CLASSES_CONFIG,
            MetricsReporter.class));

    private NamedClasses() {}

    static void check(Settings settings, NodeKafkaConfig config, Path home) {
        TYPES.forEach((key, type) -> names(config.values().get(key))
                .forEach(name -> require(settings, key, name, type, DeployFolder.of(home))));
    }

    /** Refuses a class that is not found or does not implement {@code type}. */
    static void require(Settings settings, String key, String name, Class<?> type, DeployFolder deploy) {
        if (name.matches("kafka\\.security\\.\\w+\\.(Simple)?AclAuthorizer")) {
            throw settings.refusal(
                    key, name, "keeps its ACLs in ZooKeeper: write " + StandardAuthorizer.class.getName());
        }
        Class<?> named;
        try {
            named = Class.forName(name, false, Utils.getContextOrKafkaClassLoader());
        } catch (LinkageError unusable) {
            throw settings.refusal(
                    key,
                    name,
                    "cannot be loaded: " + unusable + "; put its jar and the jars of its libraries into one folder in "
                            + deploy.folder());
        } catch (ClassNotFoundException nowhere) {
            throw settings.refusal(
                    key,
                    name,
                    "must name a class of Kafka's libraries or of a bundle in deploy/, "
                            + name
                            + " was not found; "
                            + deploy.content());
        }
        if (!type.isAssignableFrom(named)) {
            throw settings.refusal(key, name, "must name a class that implements " + type.getName());
        }
    }

    private static List<String> names(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(String::valueOf).toList();
        }
        if (value instanceof Class<?> named) {
            return List.of(named.getName());
        }
        return value == null || value.toString().isBlank()
                ? List.of()
                : List.of(value.toString().strip());
    }
}
