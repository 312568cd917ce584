package io.gregor.prometheus.internal;

import io.gregor.prometheus.internal.GroupLag.PartitionLag;
import io.gregor.prometheus.internal.GroupLag.TopicLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The series of consumer groups, under the names of kafka_exporter. Owned by the thread that scrapes. */
final class LagMetrics {
    static final String PREFIX = "kafka_consumergroup_";
    static final String LEFT_OUT = "gregor_lag_groups_left_out";

    private final Rows<String, GroupLag> groups;
    private final Rows<TopicKey, TopicLag> topics;
    private final Rows<PartitionKey, PartitionLag> partitions;
    private final Families.Group<String> gaps;
    private int leftOut;

    private record TopicKey(String group, String topic) {}

    private record PartitionKey(String group, String topic, int partition) {}

    LagMetrics(Families families) {
        gaps = families.group(name -> List.of(Series.number(new Name(name, Map.of()), Type.GAUGE, () -> leftOut)));
        groups = new Rows<>(families, group -> Map.of("consumergroup", group), Map.of("members", GroupLag::members));
        topics = new Rows<>(
                families,
                key -> Map.of("consumergroup", key.group(), "topic", key.topic()),
                Map.of("current_offset_sum", LagMetrics::offsetSum, "lag_sum", LagMetrics::lagSum));
        partitions = new Rows<>(
                families,
                key -> Map.of("consumergroup", key.group(), "topic", key.topic(), "partition", "" + key.partition()),
                Map.of("current_offset", PartitionLag::offset, "lag", PartitionLag::lag));
    }

    void update(Lag all) {
        leftOut = all.leftOut();
        gaps.update(leftOut == 0 ? List.of() : List.of(LEFT_OUT));
        List<Rows<?, ?>> tables = List.of(groups, topics, partitions);
        tables.forEach(rows -> rows.current.clear());
        for (GroupLag group : all.groups()) {
            groups.current.put(group.group(), group);
            for (TopicLag topic : group.topics()) {
                topics.current.put(new TopicKey(group.group(), topic.topic()), topic);
                for (PartitionLag one : topic.partitions()) {
                    partitions.current.put(new PartitionKey(group.group(), topic.topic(), one.partition()), one);
                }
            }
        }
        tables.forEach(Rows::updateSeries);
    }

    private static Number offsetSum(TopicLag topic) {
        return topic.partitions().stream().mapToLong(PartitionLag::offset).sum();
    }

    /** A sum without some of its partitions would look like a group that catches up. */
    private static @Nullable Number lagSum(TopicLag topic) {
        long sum = 0;
        for (PartitionLag partition : topic.partitions()) {
            Long lag = partition.lag();
            if (lag == null) {
                return null;
            }
            sum += lag;
        }
        return sum;
    }

    /** One value of a row; null if it is unknown. */
    private interface Column<R> {
        @Nullable
        Number of(R row);
    }

    /** Rows that each scrape reads anew, with one series for each key and column. */
    private static final class Rows<K, R> {
        final Map<K, R> current = new HashMap<>();
        private final Families.Group<K> series;

        Rows(Families families, Function<K, Map<String, String>> labels, Map<String, Column<R>> columns) {
            series = families.group(key -> {
                List<Series> all = new ArrayList<>();
                columns.forEach((name, column) -> all.add(Series.number(
                        new Name(PREFIX + name, labels.apply(key)), Type.GAUGE, () -> read(key, column))));
                return all;
            });
        }

        void updateSeries() {
            series.update(current.keySet());
        }

        private @Nullable Number read(K key, Column<R> column) {
            R row = current.get(key);
            return row == null ? null : column.of(row);
        }
    }
}
