package io.gregor.faults;

import io.gregor.api.cluster.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lets a fault hit N times in the whole cluster. A request adds a key to a state, whose keys all brokers see in the same
 * order, and is hit if its key is among the fault's first N. Shared: any thread.
 */
final class Turns {
    private static final String STATE = "faults";

    private final ClusterState state;

    Turns(ClusterState state) {
        this.state = state;
    }

    /** Tells whether the fault hits one more request. */
    CompletionStage<Boolean> take(FaultRule rule) {
        if (rule.times == 0) {
            return CompletableFuture.completedFuture(true);
        }
        return left(rule).thenCompose(left -> left == 0 ? CompletableFuture.completedFuture(false) : claim(rule));
    }

    private CompletionStage<Boolean> claim(FaultRule rule) {
        String key = UUID.randomUUID().toString();
        return state.put(STATE, key, rule.id())
                .thenCompose(stored -> state.read(STATE))
                .thenApply(all -> winners(all, rule).anyMatch(key::equals));
    }

    CompletionStage<Long> left(FaultRule rule) {
        return state.read(STATE)
                .thenApply(all -> rule.times - winners(all, rule).count());
    }

    /** Whether it has had all its hits. It does not wait for the state, and answers false while that is being read. */
    boolean isSpent(FaultRule rule) {
        return rule.times > 0
                && left(rule).toCompletableFuture().exceptionally(unknown -> 1L).getNow(1L) == 0;
    }

    private static Stream<String> winners(Map<String, String> claims, FaultRule rule) {
        String id = rule.id();
        return claims.entrySet().stream()
                .filter(claim -> claim.getValue().equals(id))
                .map(Map.Entry::getKey)
                .limit(rule.times);
    }

    /** Creates the state if it is missing, and deletes the keys of faults that are no longer set. */
    CompletionStage<Void> prepare(Supplier<List<FaultRule>> rules) {
        return state.read(STATE).thenCompose(claims -> {
            List<String> ids = rules.get().stream().map(FaultRule::id).toList();
            return CompletableFuture.allOf(claims.entrySet().stream()
                    .filter(claim -> !ids.contains(claim.getValue()))
                    .limit(5_000) // more would exceed what a node may have unanswered
                    .map(claim -> state.put(STATE, claim.getKey(), null).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new));
        });
    }
}
