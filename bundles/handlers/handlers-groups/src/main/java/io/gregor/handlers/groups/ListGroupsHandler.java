package io.gregor.handlers.groups;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.request.AsyncResponses;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * ListGroups: lists the groups of this coordinator. A client without DESCRIBE on the cluster sees only the groups that
 * it may describe. Requests take turns, because a full coordinator has heap for only one list. Shared: any thread.
 */
@Component
@ServesApi(api_key = 16)
public final class ListGroupsHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final Authorization authorization;

    /** Completes when the latest request has its list. */
    @GuardedBy("this")
    private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(true);

    @Activate
    public ListGroupsHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        RequestContext context = request.context();
        authorization.noteListing(context, ResourceType.GROUP);
        boolean mayDescribeAll = authorization.isAllowed(
                context, AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME, true, false);
        AsyncResponses.send(
                request,
                listInTurn(context, request.body(ListGroupsRequest.class).data()),
                listed -> new ListGroupsResponse(
                        mayDescribeAll ? listed : listed.setGroups(describable(context, listed.groups()))));
    }

    private synchronized CompletableFuture<ListGroupsResponseData> listInTurn(
            RequestContext context, ListGroupsRequestData filter) {
        CompletableFuture<ListGroupsResponseData> list =
                latest.thenCompose(free -> coordinator.listGroups(context, filter));
        latest = list.handle((listed, fault) -> true);
        return list;
    }

    private List<ListedGroup> describable(RequestContext context, List<ListedGroup> groups) {
        return groups.stream()
                .filter(group -> authorization.isAllowed(
                        context, AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId(), true, false))
                .toList();
    }
}
