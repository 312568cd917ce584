package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.GroupDescription;
import io.gregor.handlers.groups.internal.GroupDescription.Schema;
import io.gregor.handlers.groups.internal.RebalanceProtocol;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.requests.ShareGroupDescribeRequest;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** ShareGroupDescribe (KIP-932); a group with topics that the client may not describe is not shown. */
@Component
@ServesApi(api_key = 77)
public final class ShareGroupDescribeHandler implements RequestHandler {
    private static final Schema<DescribedGroup> SCHEMA = new Schema<>(
            DescribedGroup::groupId,
            DescribedGroup::errorCode,
            DescribedGroup::setAuthorizedOperations,
            ShareGroupDescribeHandler::topics,
            GroupDescription.TOPICS_DENIED,
            (id, error) -> new DescribedGroup()
                    .setGroupId(id)
                    .setErrorCode(error.error().code())
                    .setErrorMessage(error.message()),
            described -> new ShareGroupDescribeResponseData().setGroups(described));

    private final GroupDescription<DescribedGroup> groups;

    @Activate
    public ShareGroupDescribeHandler(
            @Reference(target = "(role=broker)") GroupCoordinator coordinator,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.groups = new GroupDescription<>(
                authorization, RebalanceProtocol.ofShares(metadata), SCHEMA, coordinator::shareGroupDescribe);
    }

    @Override
    public void handle(Request request) {
        ShareGroupDescribeRequestData data =
                request.body(ShareGroupDescribeRequest.class).data();
        groups.respond(request, data.groupIds(), data.includeAuthorizedOperations());
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(TopicPartitions::topicName);
    }
}
