package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.request.AsyncResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.metadata.MetadataCache;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * OffsetCommit: refuses unauthorized and unknown partitions, and passes the others to the coordinator (topic ids:
 * KIP-848).
 */
@Component
@ServesApi(api_key = 8, api_brief = true)
public final class OffsetCommitHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final ServedMetadata metadata;
    private final Authorization authorization;

    @Activate
    public OffsetCommitHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.metadata = metadata;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        OffsetCommitRequestData data = request.body(OffsetCommitRequest.class).data();
        RequestContext context = request.context();
        if (!authorization.isAllowed(context, AclOperation.READ, ResourceType.GROUP, data.groupId())) {
            request.respondError(Errors.GROUP_AUTHORIZATION_FAILED.exception());
            return;
        }
        boolean withIds = OffsetCommitResponse.useTopicIds(request.apiVersion());
        OffsetCommitResponse.Builder builder = OffsetCommitResponse.newBuilder(withIds);
        List<OffsetCommitRequestTopic> topics = committable(context, data, withIds, builder);
        if (topics.isEmpty()) {
            request.respond(builder.build());
            return;
        }
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId(data.groupId())
                .setMemberId(data.memberId())
                .setGenerationIdOrMemberEpoch(data.generationIdOrMemberEpoch())
                .setRetentionTimeMs(data.retentionTimeMs())
                .setGroupInstanceId(data.groupInstanceId())
                .setTopics(topics);
        AsyncResponses.send(
                request,
                coordinator.commitOffsets(context, commit, request.local().bufferSupplier()),
                committed -> builder.merge(committed).build());
    }

    private List<OffsetCommitRequestTopic> committable(
            RequestContext context,
            OffsetCommitRequestData data,
            boolean withIds,
            OffsetCommitResponse.Builder builder) {
        MetadataCache cache = metadata.cache();
        if (withIds) {
            data.topics().forEach(topic -> cache.getTopicName(topic.topicId()).ifPresent(topic::setName));
        }
        Set<String> readable = authorization.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, data.topics(), OffsetCommitRequestTopic::name);
        List<OffsetCommitRequestTopic> topics = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : data.topics()) {
            if (withIds && topic.name().isEmpty()) {
                refuse(builder, topic, Errors.UNKNOWN_TOPIC_ID);
            } else if (!readable.contains(topic.name())) {
                refuse(builder, topic, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else {
                if (!withIds) {
                    topic.setTopicId(cache.getTopicId(topic.name()));
                }
                addKnown(cache, topic, topics, builder);
            }
        }
        return topics;
    }

    private static void addKnown(
            MetadataCache cache,
            OffsetCommitRequestTopic topic,
            List<OffsetCommitRequestTopic> topics,
            OffsetCommitResponse.Builder builder) {
        if (topic.topicId().equals(Uuid.ZERO_UUID)) {
            refuse(builder, topic, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return;
        }
        OffsetCommitRequestTopic known =
                new OffsetCommitRequestTopic().setTopicId(topic.topicId()).setName(topic.name());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            if (cache.getLeaderAndIsr(topic.name(), partition.partitionIndex()).isPresent()) {
                known.partitions().add(partition);
            } else {
                builder.addPartition(
                        topic.topicId(), topic.name(), partition.partitionIndex(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        if (!known.partitions().isEmpty()) {
            topics.add(known);
        }
    }

    private static void refuse(OffsetCommitResponse.Builder builder, OffsetCommitRequestTopic topic, Errors error) {
        builder.addPartitions(
                topic.topicId(), topic.name(), topic.partitions(), OffsetCommitRequestPartition::partitionIndex, error);
    }
}
