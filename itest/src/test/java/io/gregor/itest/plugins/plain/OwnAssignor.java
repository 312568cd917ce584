package io.gregor.itest.plugins.plain;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.ShareGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;

/** Gives each member the first partition of its topics, which suits a group of one. Immutable. */
public final class OwnAssignor implements ConsumerGroupPartitionAssignor, ShareGroupPartitionAssignor {
    @Override
    public String name() {
        return "own";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        Map<String, MemberAssignment> members = new HashMap<>();
        for (String member : group.memberIds()) {
            Map<Uuid, Set<Integer>> partitions = group.memberSubscription(member).subscribedTopicIds().stream()
                    .collect(Collectors.toMap(topic -> topic, topic -> Set.of(0)));
            members.put(member, () -> partitions);
        }
        return new GroupAssignment(members);
    }
}
