package io.gregor.cluster.internal.stop;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one round of questions has shown of the other nodes. Immutable.
 *
 * @param intents of the nodes that have answered; an older one is taken to stay
 * @param silent why each of the other nodes that were asked has not answered
 * @param older the nodes that run Kafka or a release without {@link StopIntent}
 * @param drained the brokers in controlled shutdown
 */
public record Neighbours(
        Map<Integer, StopIntent> intents, Map<Integer, String> silent, Set<Integer> older, Set<Integer> drained) {
    List<Integer> with(StopIntent intent) {
        return intents.keySet().stream()
                .filter(id -> intents.get(id) == intent)
                .sorted()
                .toList();
    }

    boolean keepsReplicas(int id) {
        return keepsVote(id) && intents.getOrDefault(id, StopIntent.JOINS) != StopIntent.JOINS;
    }

    /** Controllers do not register below {@code metadata.version} 3.7, so only their leader can vouch for those. */
    boolean keepsVote(int id) {
        StopIntent intent = intents.get(id);
        return !silent.containsKey(id)
                && !drained.contains(id)
                && intent != StopIntent.RESERVED
                && intent != StopIntent.LEAVES;
    }
}
