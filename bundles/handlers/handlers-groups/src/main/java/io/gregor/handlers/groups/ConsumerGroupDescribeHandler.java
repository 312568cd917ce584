package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.GroupDescription;
import io.gregor.handlers.groups.internal.GroupDescription.Schema;
import io.gregor.handlers.groups.internal.RebalanceProtocol;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.NodeConfig;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** ConsumerGroupDescribe (KIP-848); a group with topics that the client may not describe is not shown. */
@Component
@ServesApi(api_key = 69)
public final class ConsumerGroupDescribeHandler implements RequestHandler {
    private static final Schema<DescribedGroup> SCHEMA = new Schema<>(
            DescribedGroup::groupId,
            DescribedGroup::errorCode,
            DescribedGroup::setAuthorizedOperations,
            ConsumerGroupDescribeHandler::topics,
            GroupDescription.TOPICS_DENIED,
            (id, error) -> new DescribedGroup()
                    .setGroupId(id)
                    .setErrorCode(error.error().code())
                    .setErrorMessage(error.message()),
            described -> new ConsumerGroupDescribeResponseData().setGroups(described));

    private final GroupDescription<DescribedGroup> groups;

    @Activate
    public ConsumerGroupDescribeHandler(
            @Reference NodeConfig config,
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.groups = new GroupDescription<>(
                authorization,
                RebalanceProtocol.ofConsumers(config, metadata),
                SCHEMA,
                coordinator::consumerGroupDescribe);
    }

    @Override
    public void handle(Request request) {
        ConsumerGroupDescribeRequestData data =
                request.body(ConsumerGroupDescribeRequest.class).data();
        groups.respond(request, data.groupIds(), data.includeAuthorizedOperations());
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .map(TopicPartitions::topicName);
    }
}
