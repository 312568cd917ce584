package io.gregor.internal.rollout;

import java.util.List;

/** Tells whether the cluster can spare this node. It takes no lock. A service of the cluster bundle. Shared: any thread. */
public interface StopCheck {
    /** Asks the quorum's leader, and blocks for up to five seconds. */
    Cost cost();

    /**
     * What a stop would cost now, as one phrase each. Immutable.
     *
     * @param obstacles harm that waiting can avoid
     * @param losses harm that comes even while all other nodes are healthy
     */
    record Cost(List<String> obstacles, List<String> losses) {}
}
