package io.gregor.shared.keys;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.server.config.ServerLogConfigs;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;

/**
 * The broker config keys that are defaults for topic configs. They apply to every existing or new topic that does not
 * override them. Immutable. Any thread may call it.
 */
public final class TopicDefaultKeys {
    private static final Set<String> KEYS = keys();

    private TopicDefaultKeys() {}

    private static Set<String> keys() {
        Set<String> keys = new HashSet<>();
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.values().stream()
                .flatMap(Collection::stream)
                .map(ConfigSynonym::name)
                .forEach(keys::add);
        // This key also sets the period of the flush task, which is fixed at startup.
        keys.remove(ServerLogConfigs.LOG_FLUSH_SCHEDULER_INTERVAL_MS_CONFIG);
        return Set.copyOf(keys);
    }

    /** Whether a change of this key is applied to the logs. */
    public static boolean contains(String key) {
        return KEYS.contains(key);
    }
}
