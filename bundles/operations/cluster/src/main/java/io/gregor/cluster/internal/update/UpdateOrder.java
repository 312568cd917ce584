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

    /** The order that takes this update back. */
    UpdateOrder reversed() {
        return new UpdateOrder(Kind.UNDO, "", terms, restarts);
    }

    /** Asks a node that runs this version whether it accepts the order. */
    UpdateCall.Step dryRunStep(String from) {
        return step(from, /* isDryRun= */ true, restarts != Restarts.REFUSED);
    }

    /** Has a node that runs this version replace its bundles. */
    UpdateCall.Step liveStep(String from) {
        return step(from, /* isDryRun= */ false, /* isByRestart= */ false);
    }

    /** Has a node that runs this version store the release for its next start. */
    UpdateCall.Step stepAtNextStart(String from) {
        return step(from, /* isDryRun= */ false, /* isByRestart= */ true);
    }

    private UpdateCall.Step step(String from, boolean isDryRun, boolean isByRestart) {
        long watchMs = Math.min(HANDLER_WATCH_MS, terms.durationMs());
        double errorPercent = Math.max(terms.errorPercent(), kind == Kind.UNDO ? LEAST_ERROR_PERCENT_OF_UNDO : 0);
        return new UpdateCall.Step(
                UUID.randomUUID().toString(),
                distribution,
                from,
                terms.who(),
                watchMs,
                isDryRun,
                errorPercent,
                isByRestart,
                terms.action());
    }
}
