package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Steps;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The only member of a new consumer group. It speaks the protocol of KIP-848. Owned by the main thread. */
final class GroupMember {
    private static final int LEAVING_EPOCH = -1;

    private final String groupId = Uuid.randomUuid().toString();
    private final String memberId = Uuid.randomUuid().toString();
    private final Caller caller;
    private final String topic;
    private int epoch;
    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> assigned = List.of();

    GroupMember(Caller caller, String topic) {
        this.caller = caller;
        this.topic = topic;
    }

    String groupId() {
        return groupId;
    }

    /** Retries while the coordinator is loading. */
    void join() throws Exception {
        Request request = heartbeat(body().setRebalanceTimeoutMs(300_000).setSubscribedTopicNames(List.of(topic)));
        Steps.poll("the success of " + request, () -> {
            Optional<ApiMessage> response = caller.tryCall(request);
            response.ifPresent(this::take);
            return response.isPresent();
        });
    }

    /** Waits for the assignment, acknowledges it, and commits an offset for each of its partitions. */
    void commit() throws Exception {
        Steps.poll("an assignment in group=" + groupId, () -> {
            if (assigned.isEmpty()) {
                take(caller.call(heartbeat(body())));
            }
            return !assigned.isEmpty();
        });
        take(caller.call(heartbeat(body())));
        var offsets = assigned.get(0).partitions().stream()
                .map(index -> new OffsetCommitRequestData.OffsetCommitRequestPartition()
                        .setPartitionIndex(index)
                        .setCommittedOffset(1))
                .toList();
        caller.call(new Request(
                caller.node(),
                9,
                new OffsetCommitRequestData()
                        .setGroupId(groupId)
                        .setMemberId(memberId)
                        .setGenerationIdOrMemberEpoch(epoch)
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(offsets)))));
    }

    void leave() throws IOException {
        caller.call(heartbeat(body().setMemberEpoch(LEAVING_EPOCH)));
    }

    private ConsumerGroupHeartbeatRequestData body() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setMemberEpoch(epoch)
                .setTopicPartitions(assigned);
    }

    private Request heartbeat(ConsumerGroupHeartbeatRequestData body) {
        return new Request(caller.node(), 1, body);
    }

    private void take(ApiMessage message) {
        var response = (ConsumerGroupHeartbeatResponseData) message;
        epoch = response.memberEpoch();
        if (response.assignment() != null) {
            assigned = response.assignment().topicPartitions().stream()
                    .map(owned -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(owned.topicId())
                            .setPartitions(owned.partitions()))
                    .toList();
        }
    }
}
