package io.gregor.controller.internal;

import io.gregor.internal.dispatch.Authorization;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Checks whether a client may alter the config of a resource. Immutable.
 *
 * @param authorization the controller role's authorization
 * @param client the context of the client's request
 */
public record ConfigAuthorization(Authorization authorization, RequestContext client) {
    /** Returns the error for a resource, or {@code ApiError.NONE} if the client is authorized. */
    public ApiError check(ConfigResource resource) {
        return switch (resource.type()) {
            case BROKER, CLIENT_METRICS ->
                require(ResourceType.CLUSTER, Resource.CLUSTER_NAME, Errors.CLUSTER_AUTHORIZATION_FAILED);
            case TOPIC -> require(ResourceType.TOPIC, resource.name(), Errors.TOPIC_AUTHORIZATION_FAILED);
            case GROUP -> require(ResourceType.GROUP, resource.name(), Errors.GROUP_AUTHORIZATION_FAILED);
            default -> new ApiError(Errors.INVALID_REQUEST, "Unexpected resource type " + resource.type() + ".");
        };
    }

    /**
     * Whether the client may make the changes that need ALTER. A node that stores a change of its shell has
     * CLUSTER_ACTION instead, with which it could forward the same request in anyone's name.
     */
    public boolean mayChangeLogins(boolean isForwarded) {
        return hasQuietly(AclOperation.ALTER) || (!isForwarded && hasQuietly(AclOperation.CLUSTER_ACTION));
    }

    private boolean hasQuietly(AclOperation operation) {
        return authorization.isAllowed(client, operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME, false, false);
    }

    private ApiError require(ResourceType type, String name, Errors refusal) {
        return authorization.isAllowed(client, AclOperation.ALTER_CONFIGS, type, name)
                ? ApiError.NONE
                : new ApiError(refusal);
    }
}
