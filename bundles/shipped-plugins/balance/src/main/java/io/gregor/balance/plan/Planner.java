package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Plans for a goal: the brokers of the replicas, then their leaders, then their disks. Immutable. */
public final class Planner {
    private Planner() {}

    /** Disks are evened out only once no replica changes its broker, which picks a disk itself. */
    public static Plan plan(Layout layout, Goal goal) {
        if (goal.kind() == Goal.Kind.DEMOTE) {
            return new DemotionPlanner(layout).plan();
        }
        Map<TopicPartition, Layout.Partition> byName = new HashMap<>();
        layout.partitions().forEach(partition -> byName.put(partition.name(), partition));
        List<Move> moves = new ArrayList<>();
        layout.brokers().stream()
                .filter(broker -> broker.id() == goal.brokerId())
                .forEach(broker -> moves.addAll(new DiskPlanner(broker, byName, goal).empty()));

        ReplicaPlanner replicas = new ReplicaPlanner(layout, goal);
        List<Placement> placements = replicas.place(
                moves.stream().map(move -> move.partition().name()).collect(Collectors.toSet()));
        moves.addAll(new LeaderPlanner(layout.brokers()).plan(placements));

        if (goal.kind() == Goal.Kind.BALANCE
                && moves.stream().allMatch(move -> move.receivers().isEmpty())) {
            layout.brokers().stream()
                    .filter(broker -> broker.disks().size() > 1)
                    .forEach(broker -> moves.addAll(new DiskPlanner(broker, byName, goal).even()));
        }
        return new Plan(moves, replicas.obstacles());
    }
}
