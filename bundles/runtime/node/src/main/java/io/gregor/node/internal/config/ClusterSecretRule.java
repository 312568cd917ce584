package io.gregor.node.internal.config;

import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.GregorConfigs;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.config.types.Password;

/**
 * Keeps {@code gregor.cluster.secret} out of dynamic values. Otherwise the right to change settings would suffice to
 * have a config provider copy it to where clients see it, such as an advertised host name. Immutable.
 */
public final class ClusterSecretRule {
    private static final String KEY = GregorConfigs.CLUSTER_SECRET_CONFIG;

    private ClusterSecretRule() {}

    /**
     * Refuses a provided value with the secret, with a file that sets it, or with a further variable, which Kafka's
     * libraries would resolve unchecked.
     *
     * @param start the static configuration
     */
    public static void check(Settings resolved, Set<String> dynamicKeys, NodeConfig start) {
        Password secret = start.values().getPassword(KEY);
        if (secret == null) {
            return;
        }
        Password previous = Objects.requireNonNullElse(
                start.values().getPassword(GregorConfigs.PREVIOUS_CLUSTER_SECRET_CONFIG), secret);
        for (String key : dynamicKeys) {
            String value = resolved.values().getOrDefault(key, "");
            if (resolved.providedKeys().contains(key)
                    && (value.contains(secret.value())
                            || value.contains(previous.value())
                            || value.contains(KEY)
                            || ProviderResolver.areIn(value))) {
                throw resolved.refusal(
                        key, "", "must not resolve to " + KEY + " or to another variable: refer to a value of its own");
            }
        }
    }
}
