package io.gregor.internal.metadata;

import io.gregor.internal.node.Role;
import org.apache.kafka.server.common.NodeToControllerChannelManager;

/** Opens channels to the active controller, wherever it is. A service of the metadata bundle. Shared: any thread. */
public interface ControllerChannels {
    /**
     * Returns a new channel with its own thread. The caller starts it and shuts it down.
     *
     * @param role the caller's role, used in the thread name
     * @param name such as {@code heartbeat}, {@code forwarding} or {@code alter-partition}, used in the thread name
     * @param retryTimeoutMs how long a request is retried; {@code Long.MAX_VALUE} for no limit
     */
    NodeToControllerChannelManager channel(Role role, String name, long retryTimeoutMs);

    /** A {@link #channel(Role, String, long)} of the broker. */
    default NodeToControllerChannelManager channel(String name, long retryTimeoutMs) {
        return channel(Role.BROKER, name, retryTimeoutMs);
    }
}
