package io.gregor.internal.cluster;

import java.time.Duration;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Tries how this node would get in at a controller. A service of the cluster bundle. Shared: any thread. */
public interface ControllerLogins {
    /**
     * Opens a new connection with this protocol, even to this node's own controller, and returns the principal that the controller sees. Blocks.
     *
     * @throws PeerException if the login fails, or if the principal lacks CLUSTER_ACTION
     */
    String principalAt(int controllerId, SecurityProtocol protocol, Duration timeout);
}
