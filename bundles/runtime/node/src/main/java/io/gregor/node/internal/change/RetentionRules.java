package io.gregor.node.internal.change;

import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.secrets.SecretKeys;
import java.util.List;
import java.util.Objects;

/**
 * Kafka's rule for changes: remote copy lag &le; local retention &le; retention. It holds even while remote storage is
 * disabled, but not for values that are stored already. Immutable.
 */
final class RetentionRules {
    private static final long AS_RETENTION = -2;

    private RetentionRules() {}

    /** Refuses a change of the limits by time or by size that breaks the rule. */
    static void check(Settings settings, NodeConfig before, NodeConfig after) {
        for (String unit : List.of("ms", "bytes")) {
            Retention wanted = Retention.of(after, unit);
            if (!wanted.equals(Retention.of(before, unit))) {
                wanted.check(settings);
            }
        }
    }

    /** The limits in one unit; a retention of -1 is unlimited. */
    private record Retention(String unit, long total, long local, long copyLag, boolean isProvided) {
        static Retention of(NodeConfig config, String unit) {
            return new Retention(
                    unit,
                    value(config, "retention." + unit),
                    value(config, "local.retention." + unit),
                    value(config, "remote.copy.lag." + unit),
                    config.values().originals().keySet().stream()
                            .anyMatch(key -> key.matches("log\\.(local\\.)?retention\\..*") && config.isProvided(key)));
        }

        private static long value(NodeConfig config, String topicKey) {
            return (Long) Objects.requireNonNull(config.topicDefaults().get(topicKey), topicKey);
        }

        private String shown(long limit) {
            return isProvided ? SecretKeys.HIDDEN : Long.toString(limit);
        }

        void check(Settings settings) {
            long effectiveLocal = local == AS_RETENTION ? total : local;
            if (total >= 0 && (effectiveLocal < 0 || effectiveLocal > total)) {
                throw settings.refusal(
                        "log.local.retention." + unit,
                        local,
                        "must be -2 (the same as the retention) or 0 to log.retention." + unit + "=" + shown(total));
            }
            if (effectiveLocal >= 0 && copyLag > effectiveLocal) {
                throw settings.refusal(
                        "log.remote.copy.lag." + unit,
                        copyLag,
                        "must be at most the local retention in effect, " + shown(effectiveLocal) + " " + unit);
            }
        }
    }
}
