package io.gregor.cluster.internal.rollout;

import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node asks of another about a rollout. Immutable.
 *
 * @param text the result for {@code END}, the user for {@code ABORT}
 * @param offer only for {@code PREPARE}
 */
record RolloutCall(Step step, String rollout, String text, @Nullable Offer offer) {
    enum Step {
        PREPARE,
        BEGIN,
        POLL,
        KEEP,
        END,
        STATUS,
        ABORT,
        /** The steering node is lost: do not wait for the lease to expire. */
        EXPIRE
    }

    /** A change, with the node that steers it and all that take part. Immutable. */
    record Offer(Change change, RolloutTerms terms, int steerer, List<Integer> nodes, @Nullable Revision revision) {}

    static RolloutCall of(Step step, String rollout) {
        return new RolloutCall(step, rollout, "", null);
    }
}
