package io.gregor.cluster.internal.rollout;

import io.gregor.cluster.internal.recorded.Revision;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one node asks of another about a rollout. Immutable.
 *
 * @param text the result for {@code END}, the user for {@code ABORT}
 * @param offer only for {@code PREPARE}
 * @param refused for {@code END}, whether a node has refused the change before any has tried it; null from release 0.4
 */
record RolloutCall(Step step, String rollout, String text, @Nullable Offer offer, @Nullable Boolean refused) {
    enum Step {
        PREPARE,
        BEGIN,
        POLL,
        /** All have passed, and the record is about to be stored. Release 0.4 does not know this step. */
        SECURE,
        KEEP,
        END,
        STATUS,
        ABORT,
        /** The steering node is lost: do not wait for the lease to expire. */
        EXPIRE
    }

    /**
     * A change, with the node that steers it and all that take part. Immutable.
     *
     * @param revision that of a plugin, while some node knows no record
     * @param recorded what the cluster's record gets if the rollout is kept; else empty
     */
    record Offer(
            Change change,
            RolloutTerms terms,
            int steerer,
            List<Integer> nodes,
            @Nullable Revision revision,
            List<Revision> recorded) {
        Offer {
            recorded = Objects.requireNonNullElse(recorded, List.of());
        }

        List<Revision> revisions() {
            return revision == null ? recorded : List.of(revision);
        }
    }

    RolloutCall(Step step, String rollout, String text, @Nullable Offer offer) {
        this(step, rollout, text, offer, false);
    }

    /** Release 0.4 tells that only in words. */
    boolean endsInRefusal() {
        return refused == null ? text.startsWith("refused") : refused;
    }

    static RolloutCall of(Step step, String rollout) {
        return new RolloutCall(step, rollout, "", null);
    }
}
