package io.gregor.shell.internal.status;

import io.gregor.internal.status.Condition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node says about itself. The names of the components are the protocol between nodes. Immutable.
 *
 * @param unready why it is not ready; empty if it is
 * @param quorumLeader the active controller as it knows it; null if there is none
 * @param plugins those that are live; null while they are not known
 * @param recorded the subjects that it compares with the cluster's record itself; null from release 0.4
 * @param unasked a line for each of its checks that has failed
 */
record NodeState(
        String unready,
        @Nullable Integer quorumLeader,
        List<Condition> conditions,
        @Nullable List<LivePlugin> plugins,
        @Nullable List<String> recorded,
        List<String> unasked) {
    /**
     * A plugin, and whether it comes with the node's release. Immutable.
     *
     * @param version null from release 0.4
     * @param digest empty if the plugin follows the release; null if it is not known
     */
    record LivePlugin(String name, boolean shipped, @Nullable String version, @Nullable String digest) {}

    boolean hasRecorded(String name) {
        return recorded != null && recorded.contains(name);
    }
}
