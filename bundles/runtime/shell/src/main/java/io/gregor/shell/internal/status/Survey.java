package io.gregor.shell.internal.status;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.status.Condition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that was found out about the cluster at one time, before anything is hidden from a user. Immutable.
 *
 * @param partitions those that are not sound, or that move
 * @param listeners the names that each unfenced broker advertises
 * @param unasked a line for each part that is missing, apart from the nodes
 */
record Survey(
        long timeMs,
        List<Answer<NodeState>> nodes,
        List<PartitionStatus> partitions,
        Map<Integer, Set<String>> listeners,
        List<Answer<List<JournalEntry>>> journals,
        List<String> unasked) {
    /** Returns the conditions that the nodes have reported themselves. */
    Stream<Condition> reported() {
        return nodes.stream().flatMap(answer -> answer.value().stream()).flatMap(state -> state.conditions().stream());
    }

    /** Returns the nodes that a rolling restart has taken away. */
    Set<Integer> restarting() {
        return reported()
                .filter(one -> one.check().equals(Condition.RESTART))
                .flatMap(one -> one.nodes().stream())
                .collect(Collectors.toSet());
    }

    boolean isLocal(int id) {
        return nodes.stream()
                .anyMatch(answer -> answer.node().isLocal() && answer.node().id() == id);
    }
}
