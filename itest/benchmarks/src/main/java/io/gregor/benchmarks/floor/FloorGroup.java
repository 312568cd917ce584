package io.gregor.benchmarks.floor;

import io.gregor.benchmarks.cluster.Node;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Lets the only member of a classic group assign itself. It stores nothing, not even offsets. Immutable. */
final class FloorGroup {
    static final List<ApiKeys> SERVED = List.of(
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.JOIN_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.OFFSET_FETCH);
    private static final String MEMBER = "only";

    private FloorGroup() {}

    static ApiMessage serve(ApiKeys key, ApiMessage request, int port) throws IOException {
        return switch (key) {
            case FIND_COORDINATOR -> coordinator((FindCoordinatorRequestData) request, port);
            case JOIN_GROUP -> join((JoinGroupRequestData) request);
            case SYNC_GROUP ->
                new SyncGroupResponseData()
                        .setAssignment(((SyncGroupRequestData) request)
                                .assignments()
                                .get(0)
                                .assignment());
            case OFFSET_FETCH -> noOffsets((OffsetFetchRequestData) request);
            case HEARTBEAT, LEAVE_GROUP, OFFSET_COMMIT -> key.messageType.newResponse();
            default -> throw new IOException("the floor does not serve request=" + key);
        };
    }

    private static ApiMessage coordinator(FindCoordinatorRequestData request, int port) {
        var here = new FindCoordinatorResponseData.Coordinator()
                .setKey(request.coordinatorKeys().get(0))
                .setNodeId(1)
                .setHost(Node.HOST)
                .setPort(port);
        return new FindCoordinatorResponseData().setCoordinators(List.of(here));
    }

    private static ApiMessage join(JoinGroupRequestData request) {
        var protocol = request.protocols().iterator().next();
        var member = new JoinGroupResponseData.JoinGroupResponseMember()
                .setMemberId(MEMBER)
                .setMetadata(protocol.metadata());
        return new JoinGroupResponseData()
                .setGenerationId(1)
                .setProtocolName(protocol.name())
                .setLeader(MEMBER)
                .setMemberId(MEMBER)
                .setMembers(List.of(member));
    }

    private static ApiMessage noOffsets(OffsetFetchRequestData request) {
        var group = new OffsetFetchResponseData.OffsetFetchResponseGroup()
                .setGroupId(request.groups().get(0).groupId());
        return new OffsetFetchResponseData().setGroups(List.of(group));
    }
}
