package io.gregor.handlers.groups.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.request.AsyncResponses;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.share.ShareCoordinator;

/** Authorizes the requests that brokers send for share group state (KIP-932), and calls the coordinator. Immutable. */
public record ShareStateRequests(ShareCoordinator coordinator, Authorization authorization) {
    /** The method of the share coordinator that serves request data of type {@code D}. */
    @FunctionalInterface
    public interface Operation<D> {
        CompletableFuture<? extends ApiMessage> call(ShareCoordinator coordinator, RequestContext context, D data);
    }

    /**
     * Responds with the result of the operation if the principal has CLUSTER_ACTION on the cluster.
     *
     * @param errorResponse builds a response with the same error for every partition of the request
     */
    public <D> void handle(
            Request request, D data, Operation<D> operation, BiFunction<D, Errors, ApiMessage> errorResponse) {
        RequestContext context = request.context();
        if (authorization.isAllowed(
                context, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            AsyncResponses.sendMessage(request, operation.call(coordinator, context, data));
        } else {
            request.respond(errorResponse.apply(data, Errors.CLUSTER_AUTHORIZATION_FAILED));
        }
    }
}
