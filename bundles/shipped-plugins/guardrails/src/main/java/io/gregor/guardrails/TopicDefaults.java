package io.gregor.guardrails;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * What a topic gets where a client leaves the choice to the cluster. Immutable.
 *
 * @param autoCreates whether this broker may create topics for Metadata requests
 * @param created what CreateTopics gets, from the controller
 * @param autoCreated what auto-creation gets, for which this broker's own values come first
 * @param settings those of {@link Retention#KEYS} that are known
 */
record TopicDefaults(boolean autoCreates, Size created, Size autoCreated, Map<String, String> settings) {
    static final TopicDefaults UNKNOWN = new TopicDefaults(true, Size.UNKNOWN, Size.UNKNOWN, Map.of());

    /** Each is -1 if it is not known. */
    record Size(int partitions, int replicas) {
        static final Size UNKNOWN = new Size(-1, -1);
    }

    static TopicDefaults of(Config broker, Size created) {
        Map<String, String> settings = new HashMap<>();
        value(broker, "log.retention.ms")
                .or(() -> milliseconds(broker, "log.retention.minutes", TimeUnit.MINUTES))
                .or(() -> milliseconds(broker, "log.retention.hours", TimeUnit.HOURS))
                .ifPresent(ms -> settings.put(Retention.TIME, ms));
        value(broker, "log.retention.bytes").ifPresent(bytes -> settings.put(Retention.BYTES, bytes));
        value(broker, "log.cleanup.policy").ifPresent(policy -> settings.put(Retention.POLICY, policy));
        return new TopicDefaults(
                value(broker, "auto.create.topics.enable")
                        .map(Boolean::parseBoolean)
                        .orElse(true),
                created,
                new Size(
                        own(broker, "num.partitions", created.partitions()),
                        own(broker, "default.replication.factor", created.replicas())),
                Map.copyOf(settings));
    }

    boolean isComplete() {
        return !created.equals(Size.UNKNOWN) && !settings.isEmpty();
    }

    private static Optional<String> value(Config broker, String key) {
        return Optional.ofNullable(broker.get(key)).map(ConfigEntry::value).map(String::trim);
    }

    private static Optional<String> milliseconds(Config broker, String key, TimeUnit unit) {
        return value(broker, key).map(time -> Long.toString(Math.max(-1, unit.toMillis(Long.parseLong(time)))));
    }

    private static int own(Config broker, String key, int otherwise) {
        return value(broker, key)
                .filter(set -> !broker.get(key).isDefault())
                .map(Integer::parseInt)
                .orElse(otherwise);
    }
}
