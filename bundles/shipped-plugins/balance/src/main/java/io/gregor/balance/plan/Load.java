package io.gregor.balance.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** What a broker carries. Its traffic is what the partitions that it leads gain. Immutable. */
public record Load(int replicas, int leaders, long bytes, long bytesPerSecond) {
    public static final Load NONE = new Load(0, 0, 0, 0);

    /** By broker, after these moves. */
    public static Map<Integer, Load> of(Layout layout, List<Move> moves) {
        Map<TopicPartition, List<Integer>> moved = new HashMap<>();
        moves.stream()
                .filter(move -> !move.isOfDisk())
                .forEach(move -> moved.put(move.partition().name(), move.to()));
        Map<Integer, Load> loads = new TreeMap<>();
        layout.brokers().forEach(broker -> loads.put(broker.id(), NONE));
        for (Layout.Partition one : layout.partitions()) {
            List<Integer> replicas = moved.getOrDefault(one.name(), one.replicas());
            int leader = moved.containsKey(one.name()) ? replicas.get(0) : one.leader();
            replicas.forEach(id -> loads.merge(
                    id,
                    new Load(1, id == leader ? 1 : 0, one.sizeBytes(), id == leader ? one.bytesPerSecond() : 0),
                    Load::plus));
        }
        return loads;
    }

    private Load plus(Load other) {
        return new Load(
                replicas + other.replicas,
                leaders + other.leaders,
                bytes + other.bytes,
                bytesPerSecond + other.bytesPerSecond);
    }
}
