package io.gregor.internal.rollout;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cluster's record of what it has rolled out, as this node knows it. A service of the cluster bundle. Shared: any thread. */
public interface ClusterPlugins {
    /** Completes once this broker no longer keeps its clients waiting for a plugin of the record. Until then it is not ready. */
    CompletableFuture<Boolean> released();

    /** The entries of the record that apply to this node, by subject. It blocks for a second at most. */
    List<Entry> entries();

    /**
     * The last rollout of a plugin or a {@code .cfg} file. Nodes send it to each other, so its names stay. Immutable.
     *
     * @param digest {@link RolloutKind#REMOVAL} if it was removed. That of a {@code .cfg} file is salted, and tells nothing of the values
     * @param standing how this node compares with it
     */
    record Entry(String subject, String digest, String rollout, Standing standing) {}
}
