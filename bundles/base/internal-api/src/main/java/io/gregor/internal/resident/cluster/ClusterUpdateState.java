package io.gregor.internal.resident.cluster;

import io.gregor.internal.plugin.Updates;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A node's part in updates of the cluster. An update can replace the bundle that has begun it, so all versions of
 * {@code cluster} share one instance. Shared: any thread.
 *
 * @param last what a leading node has last had this node do; empty since the start of the node
 * @param isLeading whether a thread of this node leads an update
 */
public record ClusterUpdateState(AtomicReference<@Nullable Step> last, AtomicBoolean isLeading) {
    /** The state at the start of the node. */
    public ClusterUpdateState() {
        this(new AtomicReference<>(), new AtomicBoolean());
    }

    /** An update, an undo or a dry run, with the id that the leading node has given it. Immutable. */
    public record Step(String id, Updates.Run run) {}
}
