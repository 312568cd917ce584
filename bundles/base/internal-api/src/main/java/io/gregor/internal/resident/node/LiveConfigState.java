package io.gregor.internal.resident.node;

import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.node.NodeConfig;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which dynamic values are in effect, in the node and in each of its parts. Immutable.
 *
 * @param file the static settings as they were last reloaded, and {@code fixed} their parsed form
 * @param stored the values in the metadata log; null if it has not been read
 * @param tried the cluster defaults on trial
 * @param applied those of them that are in effect, and {@code current} the whole configuration with them
 * @param parts by identity
 */
public record LiveConfigState(
        NodeState.Settings file,
        NodeConfig fixed,
        @Nullable Values stored,
        Map<String, String> tried,
        Values applied,
        NodeConfig current,
        Map<NodeReconfigurable, Part> parts) {
    /** Dynamic values: the cluster defaults, and those of this node. */
    public record Values(Map<String, String> cluster, Map<String, String> node) {
        /** Leaves the values out, which may be secret. */
        @Override
        public String toString() {
            return "keys=" + cluster.keySet() + node.keySet();
        }
    }

    /** What one part has committed, and its whole configuration with that. */
    public record Part(Values committed, NodeConfig config) {}
}
