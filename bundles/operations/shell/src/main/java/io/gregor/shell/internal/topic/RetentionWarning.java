package io.gregor.shell.internal.topic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

/** Says when new settings make a topic keep fewer records, since an undo restores only the settings. Immutable. */
public final class RetentionWarning {
    private static final List<String> LIMITS =
            List.of(TopicConfig.RETENTION_MS_CONFIG, TopicConfig.RETENTION_BYTES_CONFIG);
    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;

    private RetentionWarning() {}

    /**
     * Returns the warning, if one is due. The controller must have validated the change.
     *
     * @param stored what was set on the topic before
     * @param defaults this broker's defaults for topics, with keys such as {@code retention.ms}
     */
    public static Optional<String> of(TopicChange change, Map<String, String> stored, Map<String, Object> defaults) {
        Map<String, String> changed = new HashMap<>(stored);
        change.values().forEach((key, value) -> changed.compute(key, (same, previous) -> value));
        LogConfig before = effective(stored, defaults);
        LogConfig after = effective(changed, defaults);
        List<String> causes = new ArrayList<>();
        if (after.compact && !before.compact) {
            causes.add(shown(POLICY, TopicConfig.CLEANUP_POLICY_COMPACT, changed));
        }
        LIMITS.stream()
                .filter(key -> limit(after, key) < limit(before, key))
                .forEach(key -> causes.add(shown(key, limit(after, key), changed)));
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("with " + String.join(" and ", causes)
                        + ", the topic keeps fewer records, and no undo brings deleted ones back");
    }

    /** A default can come from a config provider, whose values are secret. */
    private static String shown(String key, Object value, Map<String, String> stored) {
        return stored.containsKey(key) ? key + "=" + value : "the default " + key;
    }

    private static LogConfig effective(Map<String, String> stored, Map<String, Object> defaults) {
        Map<String, Object> values = new HashMap<>(defaults);
        values.putAll(stored);
        values.keySet().removeIf(key -> !LIMITS.contains(key) && !key.equals(POLICY));
        return new LogConfig(values);
    }

    private static long limit(LogConfig config, String key) {
        long limit = config.getLong(key);
        return config.delete && limit >= 0 ? limit : Long.MAX_VALUE;
    }
}
