package io.gregor.junit.wire;

import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Describes and deletes groups of every protocol. Immutable. */
record GroupCalls(Brokers brokers, TopicCalls topics) {
    int coordinator(String group) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of(group));
        return brokers.agreed(id -> brokers.call(id, request, FindCoordinatorResponseData.class)
                .coordinators()
                .get(0)
                .nodeId());
    }

    void prepare() {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of("any"));
        brokers.call(brokers.any(), request, ApiMessage.class, Errors.COORDINATOR_NOT_AVAILABLE);
    }

    private List<ListedGroup> listed(int broker) {
        return brokers.call(broker, new ListGroupsRequestData(), ListGroupsResponseData.class)
                .groups();
    }

    Client.Membership membership(String name) {
        int broker = coordinator(name);
        String type = listed(broker).stream()
                .filter(group -> group.groupId().equals(name))
                .findFirst()
                .orElseThrow(() -> new NotYetException("no such group"))
                .groupType();
        List<String> ids = List.of(name);
        return switch (GroupType.parse(type)) {
            case CONSUMER -> {
                var request = new ConsumerGroupDescribeRequestData().setGroupIds(ids);
                var group = describe(broker, request, ConsumerGroupDescribeResponseData.class)
                        .groups()
                        .get(0);
                yield membership(group.groupState(), group.members(), member -> member.clientId());
            }
            case SHARE -> {
                var request = new ShareGroupDescribeRequestData().setGroupIds(ids);
                var group = describe(broker, request, ShareGroupDescribeResponseData.class)
                        .groups()
                        .get(0);
                yield membership(group.groupState(), group.members(), member -> member.clientId());
            }
            case STREAMS -> {
                var request = new StreamsGroupDescribeRequestData().setGroupIds(ids);
                var group = describe(broker, request, StreamsGroupDescribeResponseData.class)
                        .groups()
                        .get(0);
                yield membership(group.groupState(), group.members(), member -> member.clientId());
            }
            default -> {
                var request = new DescribeGroupsRequestData().setGroups(ids);
                var group = describe(broker, request, DescribeGroupsResponseData.class)
                        .groups()
                        .get(0);
                yield membership(group.groupState(), group.members(), member -> member.clientId());
            }
        };
    }

    private static <M> Client.Membership membership(String state, List<M> members, Function<M, String> clientId) {
        return new Client.Membership(
                state, members.stream().map(clientId).sorted().toList());
    }

    /** The group may have changed its protocol since it was listed. */
    private <T extends ApiMessage> T describe(int broker, ApiMessage request, Class<T> type) {
        return brokers.call(broker, request, type, Errors.GROUP_ID_NOT_FOUND);
    }

    Map<Integer, Long> committed(String group, String topic) {
        Uuid id = topics.describe(topic, false).topicId();
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(
                        List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)));
        Map<Integer, Long> offsets = new TreeMap<>();
        brokers.call(coordinator(group), request, OffsetFetchResponseData.class).groups().get(0).topics().stream()
                .filter(one -> one.topicId().equals(id))
                .flatMap(one -> one.partitions().stream())
                .forEach(partition -> offsets.put(partition.partitionIndex(), partition.committedOffset()));
        return offsets;
    }

    void deleteAll() {
        for (int broker : brokers.running()) {
            List<ListedGroup> groups = listed(broker);
            for (ListedGroup group : groups) {
                if (!group.groupState().equals(GroupState.EMPTY.toString())) {
                    throw new IllegalArgumentException(
                            "group=" + group.groupId() + " still has members; close its consumers");
                }
            }
            if (!groups.isEmpty()) {
                List<String> names = groups.stream().map(ListedGroup::groupId).toList();
                brokers.call(broker, new DeleteGroupsRequestData().setGroupsNames(names), ApiMessage.class);
            }
        }
    }
}
