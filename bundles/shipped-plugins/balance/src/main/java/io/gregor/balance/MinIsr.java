package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.balance.plan.Move;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Tells which copies stop the writes with {@code acks=all}. A leader caps {@code min.insync.replicas} at the number of
 * replicas, and counts those that a reassignment adds. So a partition with one replica can take such writes until a copy
 * begins, and then none until it has ended. Owned by one thread.
 */
final class MinIsr {
    private static final String KEY = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

    private final Cluster cluster;

    /** The default that the metadata does not show. A broker is asked for it once. */
    private @Nullable Integer brokerDefault;

    MinIsr(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Whether writes will fail once this move has begun. */
    boolean stopsWrites(Move move) {
        return !move.isOfDisk()
                && !move.receivers().isEmpty()
                && isAbove(move.inSyncAtStart(), move.partition().name().topic());
    }

    /** Whether writes fail now, until a broker that this step adds is in sync. */
    boolean stopsWrites(Progress.Step step, ClusterMetadata.Partition now) {
        return !now.isr().containsAll(step.receivers()) && isAbove(now.isr().size(), step.topic());
    }

    /** One warning that names the topics of such moves, or none. */
    List<String> warnings(List<Move> moves) {
        List<String> topics = moves.stream()
                .filter(this::stopsWrites)
                .map(move -> move.partition().name().topic())
                .toList();
        String reason = "writes with acks=all fail during their copy, because fewer replicas than " + KEY
                + " are in sync, so they are copied first and without a throttle; to keep them writable, lower " + KEY
                + " with topic:set until the order has ended";
        return topics.isEmpty() ? List.of() : List.of(Blocked.line("", List.of(Blocked.of(topics, reason))));
    }

    private boolean isAbove(int inSync, String topic) {
        return cluster.metadata.topic(topic).filter(found -> of(found) > inSync).isPresent();
    }

    private int of(ClusterMetadata.Topic topic) {
        return Optional.ofNullable(topic.settings().get(KEY))
                .or(() -> Optional.ofNullable(
                        cluster.metadata.brokerSettings("", Set.of(KEY)).get(KEY)))
                .map(String::strip)
                .filter(value -> value.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .orElseGet(() -> brokerDefault(topic.name()));
    }

    private int brokerDefault(String topic) {
        if (brokerDefault == null) {
            brokerDefault = cluster.minIsr(topic);
        }
        return brokerDefault;
    }
}
