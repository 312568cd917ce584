package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.request.AsyncResponses;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.metadata.MetadataCache;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * OffsetDelete (KIP-496). Calls the coordinator even if all partitions were refused, because a group error takes
 * precedence.
 */
@Component
@ServesApi(api_key = 47)
public final class OffsetDeleteHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final ServedMetadata metadata;
    private final Authorization authorization;

    @Activate
    public OffsetDeleteHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.metadata = metadata;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        OffsetDeleteRequestData data = request.body(OffsetDeleteRequest.class).data();
        RequestContext context = request.context();
        if (!authorization.isAllowed(context, AclOperation.DELETE, ResourceType.GROUP, data.groupId())) {
            request.respondError(Errors.GROUP_AUTHORIZATION_FAILED.exception());
            return;
        }
        OffsetDeleteResponse.Builder builder = new OffsetDeleteResponse.Builder();
        OffsetDeleteRequestData deletion =
                new OffsetDeleteRequestData().setGroupId(data.groupId()).setTopics(deletable(context, data, builder));
        AsyncResponses.send(
                request,
                coordinator.deleteOffsets(context, deletion, request.local().bufferSupplier()),
                deleted -> builder.merge(deleted).build());
    }

    private OffsetDeleteRequestTopicCollection deletable(
            RequestContext context, OffsetDeleteRequestData data, OffsetDeleteResponse.Builder builder) {
        MetadataCache cache = metadata.cache();
        Set<String> readable = authorization.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, data.topics(), OffsetDeleteRequestTopic::name);
        OffsetDeleteRequestTopicCollection topics = new OffsetDeleteRequestTopicCollection();
        for (OffsetDeleteRequestTopic topic : data.topics()) {
            if (!readable.contains(topic.name())) {
                refuse(builder, topic, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (!cache.contains(topic.name())) {
                refuse(builder, topic, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                OffsetDeleteRequestTopic known = known(cache, topic, builder);
                if (!known.partitions().isEmpty()) {
                    topics.add(known);
                }
            }
        }
        return topics;
    }

    private static OffsetDeleteRequestTopic known(
            MetadataCache cache, OffsetDeleteRequestTopic topic, OffsetDeleteResponse.Builder builder) {
        OffsetDeleteRequestTopic known = new OffsetDeleteRequestTopic().setName(topic.name());
        for (OffsetDeleteRequestPartition partition : topic.partitions()) {
            if (cache.getLeaderAndIsr(topic.name(), partition.partitionIndex()).isPresent()) {
                known.partitions().add(partition);
            } else {
                builder.addPartition(topic.name(), partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        return known;
    }

    private static void refuse(OffsetDeleteResponse.Builder builder, OffsetDeleteRequestTopic topic, Errors error) {
        builder.addPartitions(topic.name(), topic.partitions(), OffsetDeleteRequestPartition::partitionIndex, error);
    }
}
