package io.gregor.itest.cluster;

import io.gregor.testkit.NodeProcess;

/** The program that runs as a node of a {@link Cluster}. Called by one thread at a time. */
public interface ClusterNode {
    /** Formats the empty log directories with {@link Cluster#ID}. */
    void format();

    /** Starts the process, for the first time or again, and does not wait until it is ready. */
    NodeProcess launch();

    /** The node's log over all its starts. */
    String logText();
}
