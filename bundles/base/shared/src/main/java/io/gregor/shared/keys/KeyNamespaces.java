package io.gregor.shared.keys;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.QuotaConfig;

/** Tells the keys of a node that plugins may own from those of Kafka and Gregor. It needs no plugin. Immutable. */
public final class KeyNamespaces {
    public static final String OWN_NAMESPACE = "gregor.";
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "metrics.jmx.include",
            "metrics.jmx.exclude",
            StandardAuthorizer.SUPER_USERS_CONFIG,
            StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG);
    private static final List<String> OTHERS_NAMESPACES =
            List.of("metrics.context.", "config.providers.", "rsm.config.", "rlmm.config.");

    private KeyNamespaces() {}

    /** Whether a part of Kafka reads this key, although Kafka's definition of a node lacks it. */
    public static boolean isReadElsewhere(String key) {
        return READ_ELSEWHERE.contains(key) || OTHERS_NAMESPACES.stream().anyMatch(key::startsWith);
    }

    /** Whether no key of Kafka or Gregor begins with this prefix. */
    public static boolean isFree(String prefix) {
        return Stream.of(List.of(OWN_NAMESPACE, "listener."), OTHERS_NAMESPACES, READ_ELSEWHERE)
                        .flatMap(Collection::stream)
                        .noneMatch(taken -> taken.startsWith(prefix) || prefix.startsWith(taken))
                && AbstractKafkaConfig.CONFIG_DEF.names().stream().noneMatch(key -> key.startsWith(prefix));
    }

    /** Whether a plugin may own this key. */
    public static boolean mayBeOfPlugin(String key) {
        return isFree(key.substring(0, key.lastIndexOf('.') + 1))
                && !QuotaConfig.brokerQuotaConfigs().names().contains(key);
    }
}
