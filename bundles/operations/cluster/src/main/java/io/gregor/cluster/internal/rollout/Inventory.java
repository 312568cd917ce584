package io.gregor.cluster.internal.rollout;

import java.util.List;
import java.util.Set;

/**
 * The last revision of each subject on one node. Immutable.
 *
 * @param confirmed those that the node knows to be the cluster's last
 */
record Inventory(List<Revision> kept, Set<Revision> confirmed) {
    boolean hasLater(Revision revision) {
        return kept.stream().anyMatch(own -> own.follows(revision));
    }

    boolean lacks(Revision revision) {
        return !kept.contains(revision) && !hasLater(revision);
    }
}
