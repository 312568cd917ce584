package io.gregor.internal.rollout;

import java.util.Set;

/**
 * The options of a rollout. Immutable.
 *
 * @param who the user of the shell
 * @param durationMs how long the first node is watched at least
 * @param errorPercent the percentage points by which an error rate may exceed the expected one
 * @param latencyFactor the factor by which a mean response time may exceed the expected one
 * @param skipped the nodes that are left out
 * @param hasControllers whether nodes that are only controllers take part
 * @param allowsIdle whether the first node may pass without traffic
 * @param isDryRun whether the nodes only check the change
 */
public record RolloutTerms(
        String who,
        long durationMs,
        double errorPercent,
        double latencyFactor,
        Set<Integer> skipped,
        boolean hasControllers,
        boolean allowsIdle,
        boolean isDryRun) {
    /** The same for a change that needs no evidence. */
    public RolloutTerms allowingIdle() {
        return new RolloutTerms(who, durationMs, errorPercent, latencyFactor, skipped, hasControllers, true, isDryRun);
    }
}
