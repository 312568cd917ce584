package io.gregor.shared.metadata;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * Finds the replicas that reassignments have taken from a broker. Kafka's {@code localChanges} misses them in the delta
 * of a snapshot, where every topic looks new. Immutable.
 */
public final class MovedReplicas {
    private MovedReplicas() {}

    /** The partitions that have a replica on the broker before the delta, and still exist without it afterwards. */
    public static Set<TopicPartition> awayFrom(int brokerId, TopicsDelta delta) {
        Set<TopicPartition> moved = new HashSet<>();
        for (TopicDelta topic : delta.changedTopics().values()) {
            topic.partitionChanges().forEach((index, after) -> {
                PartitionRegistration before = delta.image().getPartition(topic.id(), index);
                if (before != null
                        && Replicas.contains(before.replicas, brokerId)
                        && !Replicas.contains(after.replicas, brokerId)) {
                    moved.add(new TopicPartition(topic.name(), index));
                }
            });
        }
        return moved;
    }
}
