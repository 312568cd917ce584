package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.request.AsyncResponses;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DescribeGroups: describes classic groups, from version 3 on with the client's authorized operations (KIP-430). */
@Component
@ServesApi(api_key = 15)
public final class DescribeGroupsHandler implements RequestHandler {
    private static final short OPERATIONS_MIN_VERSION = 3;

    private final GroupCoordinator coordinator;
    private final Authorization authorization;

    @Activate
    public DescribeGroupsHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        DescribeGroupsRequestData data =
                request.body(DescribeGroupsRequest.class).data();
        RequestContext context = request.context();
        List<DescribedGroup> results = new ArrayList<>();
        List<String> requested = new ArrayList<>();
        for (String group : data.groups()) {
            if (authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.GROUP, group)) {
                requested.add(group);
            } else {
                results.add(DescribeGroupsResponse.groupError(group, Errors.GROUP_AUTHORIZATION_FAILED));
            }
        }
        boolean withOperations = data.includeAuthorizedOperations() && request.apiVersion() >= OPERATIONS_MIN_VERSION;
        AsyncResponses.send(request, coordinator.describeGroups(context, requested), described -> {
            if (withOperations) {
                described.forEach(group -> addOperations(context, group));
            }
            results.addAll(described);
            return new DescribeGroupsResponse(new DescribeGroupsResponseData().setGroups(results));
        });
    }

    private void addOperations(RequestContext context, DescribedGroup group) {
        if (group.errorCode() == Errors.NONE.code()) {
            group.setAuthorizedOperations(
                    authorization.allowedOperations(context, ResourceType.GROUP, group.groupId()));
        }
    }
}
