package io.gregor.cluster.internal.rollout;

import java.util.Set;
import java.util.function.Consumer;

/** What the catch-up needs from the metadata. Shared: any thread. */
public interface Registrations {
    /** The offset up to which this node has applied the metadata. */
    long offset();

    /** A text that changes with each start of the node. */
    String incarnation(int node);

    /** Reports the nodes that register, unregister, or are fenced or unfenced. Call it once. The listener must not block. */
    void watch(Consumer<Set<Integer>> listener);
}
