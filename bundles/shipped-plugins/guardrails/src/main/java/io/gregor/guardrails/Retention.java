package io.gregor.guardrails;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide which records a topic keeps. Immutable.
 *
 * @param own those that are set on the topic
 * @param defaults the broker's, as far as they are known
 */
record Retention(String topic, Map<String, String> own, Map<String, String> defaults) {
    static final String TIME = TopicConfig.RETENTION_MS_CONFIG;
    static final String BYTES = TopicConfig.RETENTION_BYTES_CONFIG;
    static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    static final List<String> KEYS = List.of(TIME, BYTES, POLICY);

    /** A copy after one operation of IncrementalAlterConfigs. The controller refuses one that is null or lacks its value. */
    Retention with(String key, @Nullable OpType operation, @Nullable String value) {
        if (!KEYS.contains(key) || operation == null) {
            return this;
        }
        Map<String, String> next = new HashMap<>(own);
        if (operation == OpType.DELETE || value == null) {
            next.remove(key);
        } else if (operation == OpType.SET) {
            next.put(key, value.trim());
        } else if (key.equals(POLICY)) {
            // The controller starts from Kafka's default, not from the broker's.
            Set<String> policies = words(own.getOrDefault(POLICY, TopicConfig.CLEANUP_POLICY_DELETE));
            words(value).forEach(operation == OpType.APPEND ? policies::add : policies::remove);
            next.put(key, String.join(",", policies));
        }
        return new Retention(topic, next, defaults);
    }

    /** The fact for the check {@code retention}. The time means nothing to a topic that is only compacted. */
    Optional<Fact> time() {
        boolean isDefault = !own.containsKey(TIME);
        return limit(TIME)
                .filter(ms -> deletes())
                .map(ms -> new Fact(Check.RETENTION, topic, ms, shown(TIME), isDefault));
    }

    /** What a change to these settings does. A value that is only repeated does nothing. */
    List<Fact> changeFrom(Retention before) {
        List<Fact> facts = new ArrayList<>();
        if (!time().map(Fact::amount).equals(before.time().map(Fact::amount))) {
            time().ifPresent(facts::add);
        }
        for (String key : KEYS) {
            if (!value(key).equals(before.value(key)) && keepsLess(key, before)) {
                facts.add(new Fact(Check.NO_PURGE, topic, 0, shown(key)));
            }
        }
        return facts;
    }

    /** An unknown default counts as the worst case. */
    private boolean keepsLess(String key, Retention before) {
        return key.equals(POLICY)
                ? !words(before.value(key).orElse(""))
                        .containsAll(words(value(key).orElse("compact,delete")))
                : deletes() && limit(key).orElse(0L) < before.limit(key).orElse(Long.MAX_VALUE);
    }

    private boolean deletes() {
        return value(POLICY)
                .map(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_DELETE))
                .orElse(true);
    }

    private Optional<String> value(String key) {
        return Optional.ofNullable(own.containsKey(key) ? own.get(key) : defaults.get(key))
                .map(String::trim);
    }

    private Optional<Long> limit(String key) {
        try {
            return value(key).map(Long::parseLong).map(limit -> limit < 0 ? Long.MAX_VALUE : limit);
        } catch (NumberFormatException refusedByTheController) {
            return Optional.empty();
        }
    }

    private String shown(String key) {
        return (own.containsKey(key) ? "" : "the default ")
                + key
                + value(key).map("=%.40s"::formatted).orElse("");
    }

    private static Set<String> words(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
