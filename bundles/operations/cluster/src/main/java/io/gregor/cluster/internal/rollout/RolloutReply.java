package io.gregor.cluster.internal.rollout;

import io.gregor.cluster.internal.judge.Traffic;

/**
 * A node's response to a {@link RolloutCall}. Immutable.
 *
 * @param needed whether the change makes a difference there
 * @param text the change's effect for {@code PREPARE}, the hidden errors for {@code POLL}
 * @param uses how often the change was used; -1 if every request of a client counts
 */
record RolloutReply(Status status, boolean needed, String text, long uses, Traffic traffic) {
    static RolloutReply of(Status status) {
        return new RolloutReply(status, false, "", -1, Traffic.NONE);
    }
}
