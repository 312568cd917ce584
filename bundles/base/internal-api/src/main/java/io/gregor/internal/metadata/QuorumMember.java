package io.gregor.internal.metadata;

import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Endpoint;

/**
 * This node's membership in the Raft quorum. A service of the metadata bundle, registered while the Raft client runs.
 * Shared: any thread.
 */
public interface QuorumMember {
    /**
     * Leaves the quorum when the node stops. A leader first resigns and waits for its successor, so the controller
     * listener must still take Vote requests. Then the Raft client shuts down. Blocks for a few seconds at most.
     * Further calls do nothing.
     */
    void leave();

    /**
     * Tells the quorum this controller's new endpoints. The leader of a dynamic quorum resigns if its listeners change.
     *
     * @param advertised all endpoints, with real ports and non-empty hosts
     * @return completes when the voter set has these endpoints; at once in a static quorum
     *     and on an observer. After the timeout it fails, and the bound listeners are advertised again
     */
    CompletableFuture<Void> advertise(Collection<Endpoint> advertised, long timeoutMs);

    /** A known mistake that may keep this node from its quorum, as a line with the way out. It names addresses. */
    Optional<String> obstacle();

    /** A line with the way out, if this node has met another quorum of its cluster in the last seconds. It names addresses. */
    Optional<String> otherQuorum();

    /** If this controller has caught up and is no voter: a line with the reason and the way out. It names addresses. */
    Optional<String> missingVote();
}
