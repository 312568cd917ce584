package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.SubscribedTopics;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.status.GroupJoins;
import io.gregor.shared.request.AsyncResponses;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** JoinGroup (classic protocol): responds when the join phase of the rebalance completes. */
@Component
@ServesApi(api_key = 11, api_brief = true)
public final class JoinGroupHandler implements RequestHandler {
    private static final short LAST_VERSION_OF_KAFKAJS = 5;

    private final GroupCoordinator coordinator;
    private final Authorization authorization;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable GroupJoins joins;

    @Activate
    public JoinGroupHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        JoinGroupRequest body = request.body(JoinGroupRequest.class);
        if (!authorization.isAllowed(
                request.context(),
                AclOperation.READ,
                ResourceType.GROUP,
                body.data().groupId())) {
            request.respondError(Errors.GROUP_AUTHORIZATION_FAILED.exception());
            return;
        }
        GroupJoins watch = joins;
        if (watch != null) {
            watch.joined(body.data().groupId(), SubscribedTopics.of(body.data()));
        }
        CompletableFuture<JoinGroupResponseData> joined = coordinator.joinGroup(
                request.context(), body.data(), request.local().bufferSupplier());
        AsyncResponses.send(
                request,
                AsyncResponses.orEarly(request, joined, () -> joinAgain(body)),
                response -> new JoinGroupResponse(retriable(body, response), request.apiVersion()));
    }

    /**
     * A member of kafkajs does not repeat a join that finds its new coordinator loading. It commits to the old one until it
     * crashes, and its successor waits out the session. Every client repeats a join after NOT_COORDINATOR.
     */
    private static JoinGroupResponseData retriable(JoinGroupRequest request, JoinGroupResponseData response) {
        boolean wouldGiveUp = response.errorCode() == Errors.COORDINATOR_LOAD_IN_PROGRESS.code()
                && request.version() <= LAST_VERSION_OF_KAFKAJS
                && !request.data().memberId().isEmpty();
        return wouldGiveUp ? response.setErrorCode(Errors.NOT_COORDINATOR.code()) : response;
    }

    /** The response on forced completion. It makes the client rejoin as the same member on another connection. */
    private static JoinGroupResponseData joinAgain(JoinGroupRequest request) {
        return new JoinGroupResponseData()
                .setErrorCode(Errors.REBALANCE_IN_PROGRESS.code())
                .setMemberId(request.data().memberId());
    }
}
