package io.gregor.internal.cluster;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Asks all nodes at the same time. A service of the cluster bundle. The futures never fail, complete within seconds,
 * and have one answer for each node, in the order of the ids. Shared: any thread; no method blocks.
 */
public interface ClusterView {
    /** Whether no other node is registered. */
    boolean isAlone();

    /** What each node says about itself. */
    CompletableFuture<List<Answer<Status>>> statuses();

    /** The journal of each node, newest first. The values of secrets and of plugins' keys are hidden. */
    CompletableFuture<List<Answer<List<JournalEntry>>>> journals();

    /** A node's value, or why there is none. Immutable. */
    record Answer<T>(ClusterNode node, Optional<T> value, Optional<PeerException> failure) {}

    /** The release that a node runs, and since when. Immutable. */
    record Status(String version, long upMs) {}
}
