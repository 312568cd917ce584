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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DescribeShareGroupOffsets (KIP-932): returns the start offsets of share groups, for given topics or for all. */
@Component
@ServesApi(api_key = 90)
public final class DescribeShareGroupOffsetsHandler implements RequestHandler {
    private static final long UNKNOWN = -1;

    private final GroupCoordinator coordinator;
    private final Authorization authorization;
    private final RebalanceProtocol protocol;

    @Activate
    public DescribeShareGroupOffsetsHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
        this.protocol = RebalanceProtocol.ofShares(metadata);
    }

    @Override
    public void handle(Request request) {
        List<CompletableFuture<DescribeShareGroupOffsetsResponseGroup>> groups =
                request.body(DescribeShareGroupOffsetsRequest.class).groups().stream()
                        .map(group -> group(request.context(), group))
                        .toList();
        AsyncResponses.sendMessage(
                request,
                CompletableFuture.allOf(groups.toArray(CompletableFuture[]::new))
                        .thenApply(done -> new DescribeShareGroupOffsetsResponseData()
                                .setGroups(groups.stream()
                                        .map(CompletableFuture::join)
                                        .toList())));
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> group(
            RequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        if (!protocol.isEnabled()) {
            return CompletableFuture.completedFuture(
                    emptyResult(group).setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        if (!authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
            return CompletableFuture.completedFuture(
                    emptyResult(group).setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code()));
        }
        if (group.topics() == null) {
            return all(context, group);
        }
        return group.topics().isEmpty() ? CompletableFuture.completedFuture(emptyResult(group)) : named(context, group);
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> all(
            RequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        return coordinator
                .describeShareGroupAllOffsets(context, group)
                .thenApply(described -> described.setTopics(describable(context, described.topics())))
                .exceptionally(fault -> failed(group, fault));
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> named(
            RequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        Set<String> allowed = authorization.allowed(
                context,
                AclOperation.DESCRIBE,
                ResourceType.TOPIC,
                group.topics(),
                DescribeShareGroupOffsetsRequestTopic::topicName);
        List<DescribeShareGroupOffsetsRequestTopic> requested = new ArrayList<>(group.topics());
        List<DescribeShareGroupOffsetsRequestTopic> forbidden = new ArrayList<>();
        requested.removeIf(topic -> !allowed.contains(topic.topicName()) && forbidden.add(topic));
        return coordinator
                .describeShareGroupOffsets(
                        context,
                        new DescribeShareGroupOffsetsRequestGroup()
                                .setGroupId(group.groupId())
                                .setTopics(requested))
                .thenApply(described -> withForbidden(described, forbidden))
                .exceptionally(fault -> failed(group, fault));
    }

    private List<DescribeShareGroupOffsetsResponseTopic> describable(
            RequestContext context, List<DescribeShareGroupOffsetsResponseTopic> topics) {
        Set<String> allowed = authorization.allowed(
                context,
                AclOperation.DESCRIBE,
                ResourceType.TOPIC,
                topics,
                DescribeShareGroupOffsetsResponseTopic::topicName);
        return topics.stream()
                .filter(topic -> allowed.contains(topic.topicName()))
                .toList();
    }

    private static DescribeShareGroupOffsetsResponseGroup withForbidden(
            DescribeShareGroupOffsetsResponseGroup described, List<DescribeShareGroupOffsetsRequestTopic> topics) {
        if (described.errorCode() != Errors.NONE.code()) {
            return described;
        }
        List<DescribeShareGroupOffsetsResponseTopic> all = new ArrayList<>(described.topics());
        topics.forEach(topic -> all.add(forbidden(topic)));
        return described.setTopics(all);
    }

    private static DescribeShareGroupOffsetsResponseTopic forbidden(DescribeShareGroupOffsetsRequestTopic topic) {
        return new DescribeShareGroupOffsetsResponseTopic()
                .setTopicName(topic.topicName())
                .setTopicId(Uuid.ZERO_UUID)
                .setPartitions(topic.partitions().stream()
                        .map(index -> new DescribeShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(index)
                                .setStartOffset(UNKNOWN)
                                .setLag(UNKNOWN)
                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                                .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message()))
                        .toList());
    }

    private static DescribeShareGroupOffsetsResponseGroup failed(
            DescribeShareGroupOffsetsRequestGroup group, Throwable fault) {
        Errors error = Errors.forException(Errors.maybeUnwrapException(fault));
        return emptyResult(group).setErrorCode(error.code()).setErrorMessage(error.message());
    }

    private static DescribeShareGroupOffsetsResponseGroup emptyResult(DescribeShareGroupOffsetsRequestGroup group) {
        return new DescribeShareGroupOffsetsResponseGroup().setGroupId(group.groupId());
    }
}
