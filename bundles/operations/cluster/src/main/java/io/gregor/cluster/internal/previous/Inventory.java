package io.gregor.cluster.internal.previous;

import io.gregor.cluster.internal.recorded.PluginRecord;
import io.gregor.cluster.internal.recorded.Revision;
import java.util.List;
import java.util.Set;

/**
 * The last revision of each subject on one node. Immutable.
 *
 * @param confirmed those that the node knows to be the cluster's last
 */
record Inventory(List<Revision> kept, Set<Revision> confirmed) {
    boolean hasLater(Revision revision) {
        return new PluginRecord(kept).hasLater(revision);
    }

    boolean lacks(Revision revision) {
        return new PluginRecord(kept).lacks(revision);
    }

    boolean confirms(Revision revision) {
        return confirmed.stream().anyMatch(one -> one.rollout().equals(revision.rollout()));
    }
}
