package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.replication.Replicas;
import io.gregor.shared.request.AsyncResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * OffsetFetch: returns committed offsets of one or more groups (KIP-709), for all topics or those given by name or id
 * (KIP-848).
 */
@Component
@ServesApi(api_key = 9)
public final class OffsetFetchHandler implements RequestHandler {
    private final GroupCoordinator coordinator;
    private final Replicas replicas;
    private final ServedMetadata metadata;
    private final Authorization authorization;

    @Activate
    public OffsetFetchHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") Replicas replicas,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.replicas = replicas;
        this.metadata = metadata;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        OffsetFetchRequest body = request.body(OffsetFetchRequest.class);
        List<CompletableFuture<OffsetFetchResponseGroup>> groups = new ArrayList<>();
        for (OffsetFetchRequestGroup group : body.groups()) {
            groups.add(fetch(request.context(), group, body.requireStable()));
        }
        AsyncResponses.send(
                request,
                CompletableFuture.allOf(groups.toArray(CompletableFuture<?>[]::new)),
                done -> new OffsetFetchResponse.Builder(
                                groups.stream().map(CompletableFuture::join).toList())
                        .build(request.apiVersion()));
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetch(
            RequestContext context, OffsetFetchRequestGroup group, boolean requireStable) {
        if (!authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
            return CompletableFuture.completedFuture(
                    OffsetFetchResponse.groupError(group, Errors.GROUP_AUTHORIZATION_FAILED, context.apiVersion()));
        }
        Errors staleness = requireStable ? Errors.NONE : staleness(group.groupId());
        if (staleness != Errors.NONE) {
            return CompletableFuture.completedFuture(
                    OffsetFetchResponse.groupError(group, staleness, context.apiVersion()));
        }
        CompletableFuture<OffsetFetchResponseGroup> fetched = OffsetFetchRequest.requestAllOffsets(group)
                ? fetchAll(context, group, requireStable)
                : fetchNamed(context, group, requireStable);
        return fetched.exceptionally(
                fault -> OffsetFetchResponse.groupError(group, Errors.forException(fault), context.apiVersion()));
    }

    /**
     * Without {@code requireStable}, the coordinator reads at the high watermark. A new leader's may be below commits
     * that the previous leader acknowledged, until it reaches the start of the epoch. ListOffsets has the same rule
     * (KIP-207).
     */
    private Errors staleness(String groupId) {
        try {
            replicas.offsetForTimestamp(
                    new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, coordinator.partitionFor(groupId)),
                    ListOffsetsRequest.LATEST_TIMESTAMP,
                    FetchIsolation.HIGH_WATERMARK,
                    RecordBatch.NO_PARTITION_LEADER_EPOCH,
                    true);
            return Errors.NONE;
        } catch (ApiException refused) {
            return switch (Errors.forException(refused)) {
                case OFFSET_NOT_AVAILABLE -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
                case COORDINATOR_NOT_AVAILABLE -> Errors.COORDINATOR_NOT_AVAILABLE;
                default -> Errors.NOT_COORDINATOR;
            };
        }
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetchAll(
            RequestContext context, OffsetFetchRequestGroup group, boolean requireStable) {
        return coordinator
                .fetchOffsets(context, group, requireStable)
                .thenApply(found -> isRefused(found) ? found : found.setTopics(describable(context, found.topics())));
    }

    private List<OffsetFetchResponseTopics> describable(
            RequestContext context, List<OffsetFetchResponseTopics> topics) {
        Set<String> allowed = authorization.allowed(
                context, AclOperation.DESCRIBE, ResourceType.TOPIC, topics, OffsetFetchResponseTopics::name);
        boolean withIds = OffsetFetchRequest.useTopicIds(context.apiVersion());
        MetadataCache cache = metadata.cache();
        List<OffsetFetchResponseTopics> shown = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : topics) {
            if (!allowed.contains(topic.name())) {
                continue;
            }
            if (withIds && topic.topicId().equals(Uuid.ZERO_UUID)) {
                topic.setTopicId(cache.getTopicId(topic.name()));
            }
            if (!withIds || !topic.topicId().equals(Uuid.ZERO_UUID)) {
                shown.add(topic);
            }
        }
        return shown;
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetchNamed(
            RequestContext context, OffsetFetchRequestGroup group, boolean requireStable) {
        boolean withIds = OffsetFetchRequest.useTopicIds(context.apiVersion());
        if (withIds) {
            nameTopics(group);
        }
        Set<String> allowed = authorization.allowed(
                context, AclOperation.DESCRIBE, ResourceType.TOPIC, group.topics(), OffsetFetchRequestTopics::name);
        List<OffsetFetchRequestTopics> requested = new ArrayList<>();
        List<OffsetFetchResponseTopics> refused = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            if (withIds && topic.name().isEmpty()) {
                refused.add(refusal(topic, Errors.UNKNOWN_TOPIC_ID));
            } else if (!allowed.contains(topic.name())) {
                refused.add(refusal(topic, Errors.TOPIC_AUTHORIZATION_FAILED));
            } else {
                requested.add(topic);
            }
        }
        OffsetFetchRequestGroup known = new OffsetFetchRequestGroup()
                .setGroupId(group.groupId())
                .setMemberId(group.memberId())
                .setMemberEpoch(group.memberEpoch())
                .setTopics(requested);
        return coordinator
                .fetchOffsets(context, known, requireStable)
                .thenApply(found -> isRefused(found) ? found : found.setTopics(joined(found.topics(), refused)));
    }

    private void nameTopics(OffsetFetchRequestGroup group) {
        MetadataCache cache = metadata.cache();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            cache.getTopicName(topic.topicId()).ifPresent(topic::setName);
        }
    }

    private static boolean isRefused(OffsetFetchResponseGroup group) {
        return group.errorCode() != Errors.NONE.code();
    }

    private static List<OffsetFetchResponseTopics> joined(
            List<OffsetFetchResponseTopics> found, List<OffsetFetchResponseTopics> refused) {
        List<OffsetFetchResponseTopics> all = new ArrayList<>(found);
        all.addAll(refused);
        return all;
    }

    private static OffsetFetchResponseTopics refusal(OffsetFetchRequestTopics topic, Errors error) {
        OffsetFetchResponseTopics refused =
                new OffsetFetchResponseTopics().setTopicId(topic.topicId()).setName(topic.name());
        for (int partition : topic.partitionIndexes()) {
            refused.partitions()
                    .add(new OffsetFetchResponsePartitions()
                            .setPartitionIndex(partition)
                            .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                            .setErrorCode(error.code()));
        }
        return refused;
    }
}
