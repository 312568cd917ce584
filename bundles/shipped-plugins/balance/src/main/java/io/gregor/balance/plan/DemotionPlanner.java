package io.gregor.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Puts the demoted brokers last in each list of replicas, and gives their leaderships to in-sync replicas. It copies
 * nothing, so it needs no sizes, and also takes partitions that are moving. Owned by the planning thread.
 */
final class DemotionPlanner {
    private static final Obstacle ONLY_IN_SYNC = new Obstacle(
            Obstacle.Kind.WARNING, "a demoted broker leads them, because they have no in-sync replica on any other");

    private final Layout layout;
    private final Set<Integer> demoted;
    private final Set<Integer> leaving;
    private final Set<Integer> cordoned;
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final Map<String, Map<Integer, Integer>> leadersOfTopic = new HashMap<>();

    DemotionPlanner(Layout layout) {
        this.layout = layout;
        demoted = ids(Layout.Broker::isDemoted);
        leaving = ids(Layout.Broker::isLeaving);
        cordoned = ids(broker -> broker.isCordoned() && !broker.isLeaving());
        layout.partitions().forEach(one -> count(one, one.leader()));
    }

    Plan plan() {
        List<Move> moves = new ArrayList<>();
        Map<TopicPartition, Obstacle> obstacles = new HashMap<>();
        for (Layout.Partition one : layout.partitions()) {
            boolean isLed = demoted.contains(one.leader());
            int successor = isLed || demoted.contains(one.replicas().get(0)) ? successor(one) : -1;
            List<Integer> to = one.replicas().stream()
                    .sorted(Comparator.comparingInt(id -> id == successor ? 0 : demoted.contains(id) ? 2 : 1))
                    .toList();
            List<Integer> refused = to.stream().filter(cordoned::contains).toList();
            if (isLed && successor < 0) {
                obstacles.put(one.name(), ONLY_IN_SYNC);
            }
            if (refused.isEmpty() && !to.equals(one.replicas())) {
                moves.add(new Move(one, to, "", true));
            } else if (isLed && successor == one.replicas().get(0)) {
                moves.add(new Move(one, one.replicas(), "", true));
            } else if (isLed && successor >= 0) {
                obstacles.put(one.name(), Obstacle.cordoned(Obstacle.Kind.LASTING, refused));
            }
        }
        return new Plan(moves, obstacles);
    }

    /** The present leader or the preferred one if it may lead, or else a staying one that leads least of the topic; or -1. */
    private int successor(Layout.Partition one) {
        Map<Integer, Integer> ofTopic = leadersOfTopic.getOrDefault(one.name().topic(), Map.of());
        int successor = one.replicas().stream()
                .filter(id -> !demoted.contains(id) && one.isr().contains(id))
                .min(Comparator.<Integer, Boolean>comparing(id ->
                                id != one.leader() && !id.equals(one.replicas().get(0)))
                        .thenComparing(leaving::contains)
                        .thenComparingInt(id -> ofTopic.getOrDefault(id, 0))
                        .thenComparingInt(id -> leaders.getOrDefault(id, 0)))
                .orElse(-1);
        if (successor != one.leader()) {
            count(one, successor);
        }
        return successor;
    }

    private void count(Layout.Partition one, int leader) {
        leaders.merge(leader, 1, Integer::sum);
        leadersOfTopic
                .computeIfAbsent(one.name().topic(), first -> new HashMap<>())
                .merge(leader, 1, Integer::sum);
    }

    private Set<Integer> ids(Predicate<Layout.Broker> test) {
        return layout.brokers().stream().filter(test).map(Layout.Broker::id).collect(Collectors.toSet());
    }
}
