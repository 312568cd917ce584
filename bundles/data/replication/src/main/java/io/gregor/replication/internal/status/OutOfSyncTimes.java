package io.gregor.replication.internal.status;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * Notes when each replica of the cluster left the ISR or was assigned. The metadata has no such time, and a new leader
 * does not know when its followers last caught up. Empty while all replicas are in sync. Shared: any thread reads; the
 * metadata loader calls {@link #apply}.
 */
final class OutOfSyncTimes {
    private final Map<ReplicaId, Since> times = new ConcurrentHashMap<>();

    /** A time of this broker's clock. If {@code isEarlier}, the replica was out of sync in the first image already. */
    record Since(long timeMs, boolean isEarlier) {}

    void apply(TopicsDelta delta, Since now) {
        if (!delta.deletedTopicIds().isEmpty()) {
            times.keySet().removeIf(replica -> delta.deletedTopicIds().contains(replica.topicId()));
        }
        delta.changedTopics()
                .forEach((topicId, topic) -> topic.partitionChanges().forEach((number, after) -> {
                    PartitionRegistration before = delta.image().getPartition(topicId, number);
                    if (before != null) {
                        for (int id : before.replicas) {
                            if (PartitionMetadata.isInSync(after, id) || !Replicas.contains(after.replicas, id)) {
                                times.remove(new ReplicaId(topicId, number, id));
                            }
                        }
                    }
                    for (int id : after.replicas) {
                        if (!PartitionMetadata.isInSync(after, id)) {
                            times.putIfAbsent(new ReplicaId(topicId, number, id), now);
                        }
                    }
                }));
    }

    Optional<Since> find(ReplicaId replica) {
        return Optional.ofNullable(times.get(replica));
    }
}
