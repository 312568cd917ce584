package io.gregor.cluster.internal.previous;

import io.gregor.cluster.internal.recorded.Revision;
import io.gregor.internal.rollout.Change;
import org.jspecify.annotations.Nullable;

/**
 * Asks a node for its {@link Inventory}, which is the response. Immutable.
 *
 * @param own that of the caller
 * @param missed a change that the node applies first
 */
record CatchUpCall(Inventory own, @Nullable Missed missed) {
    /** A rollout with its content. Immutable. */
    record Missed(Revision revision, Change change) {}
}
