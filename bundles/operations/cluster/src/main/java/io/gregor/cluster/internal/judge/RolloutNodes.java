package io.gregor.cluster.internal.judge;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.node.Role;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The nodes that take part in a rollout, or in an update of the cluster. Immutable.
 *
 * @param leftOut why each of the others does not
 */
public record RolloutNodes(int leader, List<Integer> ids, Set<Integer> brokers, Map<Integer, String> leftOut) {
    /** Selects them; throws {@link IllegalArgumentException} if the cluster is not fit for a rollout. */
    public static RolloutNodes of(List<ClusterNode> all, RolloutTerms terms) {
        ClusterNode local =
                all.stream().filter(ClusterNode::isLocal).findFirst().orElseThrow();
        if (!local.roles().contains(Role.BROKER)) {
            throw new IllegalArgumentException(
                    "node " + local.id() + " is only a controller and cannot call brokers; run this on a broker");
        }
        if (local.isFenced()) {
            throw new IllegalArgumentException(
                    "node " + local.id()
                            + " is fenced or still starts, and may not know all nodes; wait for it, or run this on another broker");
        }
        List<Integer> others = all.stream()
                .filter(node -> !node.isLocal())
                .map(ClusterNode::id)
                .toList();
        for (int id : terms.skipped()) {
            if (!others.contains(id)) {
                throw new IllegalArgumentException("--skip=" + id + " must be one of the other nodes: " + others);
            }
        }
        List<Integer> ids = new ArrayList<>();
        Set<Integer> brokers = new TreeSet<>();
        Map<Integer, String> leftOut = new TreeMap<>();
        for (ClusterNode node : all) {
            boolean isBroker = node.roles().contains(Role.BROKER);
            if (!isBroker && !terms.hasControllers()) {
                continue;
            }
            if (terms.skipped().contains(node.id())) {
                leftOut.put(node.id(), "skipped");
            } else if (!node.isGregor()) {
                leftOut.put(node.id(), "it runs Kafka or an earlier release");
            } else if (node.isFenced()) {
                throw new IllegalArgumentException(
                        "node " + node.id() + " is fenced; wait for it, or leave it out with --skip " + node.id());
            } else {
                ids.add(node.id());
                if (isBroker) {
                    brokers.add(node.id());
                }
            }
        }
        return new RolloutNodes(local.id(), ids, brokers, leftOut);
    }

    /** Brokers with traffic come first. Among them the leading node is last, so that a bad change spares it. */
    public List<Integer> trialOrder(Predicate<Integer> hasTraffic) {
        return ids.stream()
                .sorted(Comparator.comparing((Integer id) -> !brokers.contains(id))
                        .thenComparing(id -> !hasTraffic.test(id))
                        .thenComparing(id -> id == leader))
                .toList();
    }

    /** Keeps the order of the others. */
    public List<Integer> leaderLast(List<Integer> nodes) {
        return nodes.stream().sorted(Comparator.comparing(id -> id == leader)).toList();
    }

    /** Every node must be able to ask the first one that keeps the change, also if the leading node is lost. */
    public List<Integer> keepOrder() {
        return ids.stream()
                .sorted(Comparator.comparing((Integer id) -> brokers.contains(id))
                        .thenComparing(id -> id == leader))
                .toList();
    }

    /** For a result: the nodes that have changed, and those that were left out. */
    public String describe(Collection<Integer> changed) {
        return "nodes=" + list(changed) + (leftOut.isEmpty() ? "" : " leftOut=" + list(leftOut.keySet()));
    }

    private static String list(Collection<Integer> nodes) {
        return nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** The other nodes of the same role: those without the change, as long as there are any. */
    List<Integer> comparedWith(int node, Set<Integer> changed) {
        List<Integer> others = ids.stream()
                .filter(id -> id != node && brokers.contains(id) == brokers.contains(node))
                .toList();
        return changed.containsAll(others)
                ? others
                : others.stream().filter(id -> !changed.contains(id)).toList();
    }
}
