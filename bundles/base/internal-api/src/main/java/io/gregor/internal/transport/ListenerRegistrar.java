package io.gregor.internal.transport;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Endpoint;

/**
 * Registers changed listeners of the broker or the controller with the cluster; a broker keeps its incarnation id. A
 * service with the property {@code role}, available once the node is registered. The first registration reads
 * {@link BoundListeners} instead. Shared: any thread.
 */
public interface ListenerRegistrar {
    /**
     * Replaces the registered endpoints.
     *
     * @param advertised all endpoints, with upper-case names, real ports and non-empty hosts
     * @return completes when this node's metadata shows the endpoints; fails if they are refused or on a timeout. A
     *     refusal leaves the previous registration unchanged
     */
    CompletableFuture<Void> register(List<Endpoint> advertised);
}
