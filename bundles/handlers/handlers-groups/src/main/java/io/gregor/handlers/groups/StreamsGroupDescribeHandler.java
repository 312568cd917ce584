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
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.requests.StreamsGroupDescribeRequest;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** StreamsGroupDescribe (KIP-1071); a group with topics that the client may not describe is not shown. */
@Component
@ServesApi(api_key = 89)
public final class StreamsGroupDescribeHandler implements RequestHandler {
    private static final Schema<DescribedGroup> SCHEMA = new Schema<>(
            DescribedGroup::groupId,
            DescribedGroup::errorCode,
            DescribedGroup::setAuthorizedOperations,
            StreamsGroupDescribeHandler::topics,
            "The described group uses topics that the client is not authorized to describe.",
            (id, error) -> new DescribedGroup()
                    .setGroupId(id)
                    .setErrorCode(error.error().code())
                    .setErrorMessage(error.message()),
            described -> new StreamsGroupDescribeResponseData().setGroups(described));

    private final GroupDescription<DescribedGroup> groups;
    private final GroupDescription<DescribedGroup> groupsWithTopology;

    @Activate
    public StreamsGroupDescribeHandler(
            @Reference NodeConfig config,
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        RebalanceProtocol protocol = RebalanceProtocol.ofStreams(config, metadata);
        this.groups = new GroupDescription<>(
                authorization,
                protocol,
                SCHEMA,
                (context, ids) -> coordinator.streamsGroupDescribe(context, ids, false));
        this.groupsWithTopology = new GroupDescription<>(
                authorization,
                protocol,
                SCHEMA,
                (context, ids) -> coordinator.streamsGroupDescribe(context, ids, true));
    }

    @Override
    public void handle(Request request) {
        StreamsGroupDescribeRequestData data =
                request.body(StreamsGroupDescribeRequest.class).data();
        GroupDescription<DescribedGroup> wanted = data.includeTopologyDescription() ? groupsWithTopology : groups;
        wanted.respond(request, data.groupIds(), data.includeAuthorizedOperations());
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.topology() == null
                ? Stream.empty()
                : group.topology().subtopologies().stream().flatMap(StreamsGroupDescribeHandler::topics);
    }

    private static Stream<String> topics(Subtopology part) {
        return Stream.of(
                        part.sourceTopics().stream(),
                        part.repartitionSinkTopics().stream(),
                        part.repartitionSourceTopics().stream().map(TopicInfo::name),
                        part.stateChangelogTopics().stream().map(TopicInfo::name))
                .flatMap(names -> names);
    }
}
