package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.RebalanceProtocol;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.request.AsyncResponses;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DeleteShareGroupOffsets (KIP-932): deletes the offsets of an empty share group for the given topics. */
@Component
@ServesApi(api_key = 92)
public final class DeleteShareGroupOffsetsHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final Authorization authorization;
    private final RebalanceProtocol protocol;

    @Activate
    public DeleteShareGroupOffsetsHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
        this.protocol = RebalanceProtocol.ofShares(metadata);
    }

    @Override
    public void handle(Request request) {
        DeleteShareGroupOffsetsRequest body = request.body(DeleteShareGroupOffsetsRequest.class);
        RequestContext context = request.context();
        if (!protocol.isEnabled()) {
            request.respondError(Errors.UNSUPPORTED_VERSION.exception());
        } else if (!authorization.isAllowed(
                context, AclOperation.DELETE, ResourceType.GROUP, body.data().groupId())) {
            request.respondError(Errors.GROUP_AUTHORIZATION_FAILED.exception());
        } else {
            delete(request, body);
        }
    }

    private void delete(Request request, DeleteShareGroupOffsetsRequest body) {
        RequestContext context = request.context();
        List<DeleteShareGroupOffsetsResponseTopic> results = new ArrayList<>();
        List<DeleteShareGroupOffsetsRequestTopic> requested = new ArrayList<>();
        for (DeleteShareGroupOffsetsRequestTopic topic : body.data().topics()) {
            if (authorization.isAllowed(context, AclOperation.READ, ResourceType.TOPIC, topic.topicName())) {
                requested.add(topic);
            } else {
                results.add(new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message()));
            }
        }
        AsyncResponses.send(
                request,
                coordinator.deleteShareGroupOffsets(
                        context,
                        new DeleteShareGroupOffsetsRequestData()
                                .setGroupId(body.data().groupId())
                                .setTopics(requested)),
                deleted -> response(body, results, deleted));
    }

    private static AbstractResponse response(
            DeleteShareGroupOffsetsRequest body,
            List<DeleteShareGroupOffsetsResponseTopic> results,
            DeleteShareGroupOffsetsResponseData deleted) {
        if (deleted.errorCode() != Errors.NONE.code()) {
            return body.getErrorResponse(0, deleted.errorCode(), deleted.errorMessage());
        }
        results.addAll(deleted.responses());
        return new DeleteShareGroupOffsetsResponse(new DeleteShareGroupOffsetsResponseData().setResponses(results));
    }
}
