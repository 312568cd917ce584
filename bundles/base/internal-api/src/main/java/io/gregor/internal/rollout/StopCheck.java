package io.gregor.internal.rollout;

import java.util.List;

/** Tells whether the cluster can spare this node. A service of the cluster bundle. Shared: any thread. */
public interface StopCheck {
    /** Asks the active controller and the other nodes, and reserves nothing. Blocks for seconds if one is silent. */
    Cost cost();

    /**
     * Like {@link #cost}, for a caller that will stop the node. If there is no obstacle, other nodes must wait until this
     * one has drained or ended, for a minute at most.
     */
    Cost reserve();

    /**
     * What a stop would cost now, as one phrase each. Immutable.
     *
     * @param obstacles harm that waiting can avoid
     * @param losses harm that comes even while all other nodes are healthy
     * @param warnings what could not be checked
     */
    record Cost(List<String> obstacles, List<String> losses, List<String> warnings) {}
}
