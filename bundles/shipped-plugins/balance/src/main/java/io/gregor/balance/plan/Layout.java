package io.gregor.balance.plan;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The brokers and partitions at one moment. Immutable. */
public record Layout(List<Broker> brokers, List<Partition> partitions) {
    /** The rack is empty if it has none. A broker that is down has no disks. */
    public record Broker(int id, String rack, boolean isLeaving, boolean isDemoted, List<Disk> disks) {
        public boolean takesReplicas() {
            return !isLeaving && disks.stream().anyMatch(Disk::isOpen);
        }

        public long roomBytes() {
            return disks.stream()
                    .filter(Disk::isOpen)
                    .mapToLong(Disk::roomBytes)
                    .sum();
        }
    }

    /** A log directory. It is open unless it is cordoned or has failed. Its room is the free space above the reserve. */
    public record Disk(String path, boolean isOpen, long roomBytes, Set<TopicPartition> partitions) {}

    /** One that somebody else reassigns is pinned, and has the replicas that it will get. */
    public record Partition(
            TopicPartition name,
            Uuid topicId,
            List<Integer> replicas,
            int leader,
            long sizeBytes,
            long bytesPerSecond,
            boolean isPinned) {}
}
