package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.RebalanceProtocol;
import io.gregor.handlers.groups.internal.SubscribedTopics;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.status.GroupJoins;
import io.gregor.shared.request.AsyncResponses;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** ConsumerGroupHeartbeat (KIP-848): a member joins, stays in or leaves a consumer group. */
@Component
@ServesApi(api_key = 68, api_brief = true)
public final class ConsumerGroupHeartbeatHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final Authorization authorization;
    private final RebalanceProtocol protocol;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable GroupJoins joins;

    @Activate
    public ConsumerGroupHeartbeatHandler(
            @Reference NodeConfig config,
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
        this.protocol = RebalanceProtocol.ofConsumers(config, metadata);
    }

    @Override
    public void handle(Request request) {
        ConsumerGroupHeartbeatRequestData data =
                request.body(ConsumerGroupHeartbeatRequest.class).data();
        RequestContext context = request.context();
        if (!protocol.isEnabled()) {
            request.respondError(Errors.UNSUPPORTED_VERSION.exception());
        } else if (!authorization.isAllowed(context, AclOperation.READ, ResourceType.GROUP, data.groupId())) {
            request.respondError(Errors.GROUP_AUTHORIZATION_FAILED.exception());
        } else if (!SubscribedTopics.areAllowed(authorization, context, data.subscribedTopicNames())) {
            request.respond(
                    new ConsumerGroupHeartbeatResponseData().setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
        } else {
            GroupJoins watch =
                    data.memberEpoch() == ConsumerGroupHeartbeatRequest.JOIN_GROUP_MEMBER_EPOCH ? joins : null;
            if (watch != null && data.subscribedTopicNames() != null) {
                watch.joined(data.groupId(), data.subscribedTopicNames());
            }
            if (!Utils.isBlank(data.subscribedTopicRegex())) {
                authorization.noteListing(context, ResourceType.TOPIC);
            }
            AsyncResponses.sendMessage(request, coordinator.consumerGroupHeartbeat(context, data));
        }
    }
}
