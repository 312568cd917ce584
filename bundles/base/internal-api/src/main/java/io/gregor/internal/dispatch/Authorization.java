package io.gregor.internal.dispatch;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Authorizer;

/**
 * Asks the role's authorizer. A service of dispatch, with the property {@code role}. Without a configured authorizer
 * everything is allowed. Shared: any thread.
 */
public interface Authorization {
    /** Whether everything is allowed, as without an authorizer. One response then serves all principals. */
    default boolean isOpen() {
        return false;
    }

    /** Whether anything can be denied. A node that only observes is not {@link #isOpen open}, because it must hear of each use. */
    default boolean isEnforcing() {
        return !isOpen();
    }

    /** Whether decisions never wait, because there is no authorizer or it is Kafka's {@code StandardAuthorizer}. */
    default boolean decidesInMemory() {
        return isOpen();
    }

    /** The active authorizer, for listing or changing ACLs; empty if everything is allowed. */
    default Optional<Authorizer> authorizer() {
        return Optional.empty();
    }

    /** Whether the principal may do this to the named resource. */
    boolean isAllowed(RequestContext who, AclOperation operation, ResourceType type, String name);

    /** Checks an operation, and specifies whether the authorizer logs an allowed or a denied result. */
    boolean isAllowed(
            RequestContext who,
            AclOperation operation,
            ResourceType type,
            String name,
            boolean logAllowed,
            boolean logDenied);

    /** Notes that the principal asks for all resources of a type, or for a pattern, so that a proposal of ACLs can say so. */
    default void noteListing(RequestContext who, ResourceType type) {}

    /** Whether there is any resource of the type for which the principal may do this. */
    boolean isAllowedSomewhere(RequestContext who, AclOperation operation, ResourceType type);

    /** The names of those items for which the operation is allowed. */
    <T> Set<String> allowed(
            RequestContext who,
            AclOperation operation,
            ResourceType type,
            Collection<T> items,
            Function<T, String> name);

    /** Throws ClusterAuthorizationException if the operation on the cluster is not allowed. */
    void requireCluster(RequestContext who, AclOperation operation);

    /** What the principal may do to a resource, as the bits of KIP-430. */
    int allowedOperations(RequestContext who, ResourceType type, String name);
}
