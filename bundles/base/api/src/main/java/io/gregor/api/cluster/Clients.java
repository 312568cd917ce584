package io.gregor.api.cluster;

import java.time.Duration;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.annotation.versioning.ProviderType;

/** Authorizes and throttles the client of a request. Shared: any thread. */
@ProviderType
public interface Clients {

    /**
     * Asks the node's authorizer on the calling thread, which logs the decision like any other. For a new API key, the
     * authorizer sees the request type Metadata.
     *
     * @param caller the context of the client's request
     * @param operation what the client wants to do
     * @param type the type of the resource
     * @param name the name of the resource; {@code kafka-cluster} for the cluster
     * @return true if it is allowed, or the node has no authorizer
     */
    boolean isAllowed(RequestContext caller, AclOperation operation, ResourceType type, String name);

    /**
     * Throttles a client as a quota does (KIP-219). The response goes out at once with the throttle time, and the
     * connection's next request waits. The longest time of all plugins and quotas applies. Requests that are exempt from
     * quotas, such as a replica's fetch, are not throttled. Does not block.
     *
     * @param caller the very object that {@code context()} returns, before the request has its response
     * @param time zero does nothing; more than 30 seconds count as 30
     * @throws IllegalArgumentException if the time is negative
     */
    void throttle(RequestContext caller, Duration time);
}
