package io.gregor.cluster.internal.update;

import io.gregor.internal.rollout.ClusterUpdates.Restarts;
import io.gregor.internal.rollout.RolloutTerms;
import java.util.UUID;

/**
 * What the operator has asked of the cluster. Immutable.
 *
 * @param distribution empty unless it is an update
 */
record UpdateOrder(Kind kind, String distribution, RolloutTerms terms, Restarts restarts) {
    private static final long HANDLER_WATCH_MS = 5_000;

    /** A stricter {@code --max-errors} is meant for the new release, and must not keep a node from going back. */
    private static final double LEAST_ERROR_PERCENT_OF_UNDO = 1;

    enum Kind {
        UPDATE("updated"),
        UNDO("undone"),
        RESTART("restarted");

        final String done;

        Kind(String done) {
            this.done = done;
        }
    }

    /** The step of a node that runs this version; an empty path means an undo. */
    UpdateCall.Step step(String path, String from, boolean isDryRun, boolean isByRestart) {
        long watchMs = Math.min(HANDLER_WATCH_MS, terms.durationMs());
        double errorPercent = Math.max(terms.errorPercent(), path.isEmpty() ? LEAST_ERROR_PERCENT_OF_UNDO : 0);
        return new UpdateCall.Step(
                UUID.randomUUID().toString(), path, from, terms.who(), watchMs, isDryRun, errorPercent, isByRestart);
    }
}
