package io.gregor.shell.internal.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Says when new settings make a topic keep fewer records, since an undo restores only the settings. Immutable. */
public final class RetentionWarning {
    private RetentionWarning() {}

    /**
     * Returns the warning, if one is due. The controller must have validated the change.
     *
     * @param stored what was set on the topic before
     * @param defaults this broker's defaults for topics, with keys such as {@code retention.ms}
     */
    public static Optional<String> of(
            Map<String, @Nullable String> values, Map<String, String> stored, Map<String, ?> defaults) {
        Map<String, String> changed = new HashMap<>(stored);
        values.forEach((key, value) -> changed.compute(key, (same, previous) -> value));
        Retention after = Retention.of(changed, defaults);
        List<String> causes = after.stricterThan(Retention.of(stored, defaults));
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of(text(causes, key -> shown(key, after, changed), "the topic keeps"));
    }

    /** The warning about these keys of topics. The subject includes its verb. */
    static String text(List<String> causes, UnaryOperator<String> shown, String subject) {
        return causes.stream().map(shown).distinct().collect(Collectors.joining(" and ", "with ", ", "))
                + subject
                + (causes.stream().allMatch(Retention::isLocal)
                        ? " fewer records on the brokers, and no undo brings them back from remote storage"
                        : " fewer records, and no undo brings deleted ones back");
    }

    /** A default can come from a config provider, whose values are secret. */
    private static String shown(String key, Retention retention, Map<String, String> stored) {
        if (!stored.containsKey(key)) {
            return "the default " + key;
        }
        return key + "="
                + (key.equals(TopicConfig.CLEANUP_POLICY_CONFIG)
                        ? TopicConfig.CLEANUP_POLICY_COMPACT
                        : String.valueOf(retention.limit(key)));
    }
}
