package io.gregor.balance;

import io.gregor.balance.plan.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Limits what the receiving brokers copy. The rates are cluster defaults, which can be removed while a broker is down. Rates
 * and entries that an operator has set stay as they are. Immutable.
 */
record Throttles(Cluster cluster) {
    private static final String REPLICAS = "follower.replication.throttled.replicas";
    private static final List<String> RATES =
            List.of("follower.replication.throttled.rate", "replica.alter.log.dirs.io.max.bytes.per.second");

    List<String> unsetRates() {
        return RATES.stream()
                .filter(key -> cluster.setting(Cluster.DEFAULTS, key).isEmpty())
                .toList();
    }

    /** Whether an operator has set a rate. */
    boolean hasOtherRates(List<String> own) {
        return RATES.stream()
                .anyMatch(key -> !own.contains(key)
                        && cluster.setting(Cluster.DEFAULTS, key).isPresent());
    }

    /** Null removes them. The keys come from a topic, which must not name any other setting. */
    void setRates(List<String> keys, @Nullable Long bytesPerSecond) {
        Map<String, @Nullable String> values = new HashMap<>();
        RATES.stream().filter(keys::contains).forEach(key -> values.put(key, Objects.toString(bytesPerSecond, null)));
        if (!values.isEmpty()) {
            cluster.set(Cluster.DEFAULTS, values);
        }
    }

    /** The entries that a move needs, and its topic lacks. */
    List<String> missing(Move move) {
        TopicPartition name = move.partition().name();
        List<String> present =
                entries(name.topic(), move.partition().topicId().toString()).orElse(List.of());
        return move.isOfDisk() || move.bytes() == 0 || present.contains("*")
                ? List.of()
                : move.receivers().stream()
                        .map(id -> name.partition() + ":" + id)
                        .filter(entry -> !present.contains(entry))
                        .toList();
    }

    void set(Progress.Step step, boolean isThrottled) {
        entries(step.topic(), step.topicId()).ifPresent(present -> {
            List<String> next = new ArrayList<>(present);
            next.removeAll(step.throttled());
            next.addAll(isThrottled ? step.throttled() : List.of());
            if (!next.equals(present)) {
                cluster.set(
                        new ConfigResource(ConfigResource.Type.TOPIC, step.topic()),
                        Collections.singletonMap(REPLICAS, next.isEmpty() ? null : String.join(",", next)));
                cluster.catchUp(
                        () -> entries(step.topic(), step.topicId()).orElse(next).equals(next));
            }
        });
    }

    private Optional<List<String>> entries(String topic, String topicId) {
        return cluster.topic(topic, topicId).map(found -> Stream.of(
                        found.settings().getOrDefault(REPLICAS, "").split(",", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList());
    }
}
