package io.gregor.balance.plan;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The brokers and partitions at one moment. Immutable. */
public record Layout(List<Broker> brokers, List<Partition> partitions) {
    public List<Integer> upIds() {
        return brokers.stream().filter(Broker::isUp).map(Broker::id).toList();
    }

    /**
     * A broker.
     *
     * @param rack empty if it has none
     * @param isCordoned whether the controller refuses every assignment that names it
     * @param disks empty if it is down or does not answer
     */
    public record Broker(
            int id, String rack, boolean isLeaving, boolean isDemoted, boolean isCordoned, List<Disk> disks) {
        public boolean isUp() {
            return !disks.isEmpty();
        }

        /** Also true of a broker that is down, since it is expected back. */
        public boolean takesReplicas() {
            return !isLeaving && !isCordoned && (!isUp() || disks.stream().anyMatch(Disk::isOpen));
        }

        public boolean hasFailedDisk() {
            return disks.stream().anyMatch(disk -> disk.state() == Disk.State.FAILED);
        }

        /** Whether its replica lay on a failed disk, which no longer tells what it holds. */
        public boolean hasLost(Partition partition) {
            return !partition.isr().contains(id)
                    && hasFailedDisk()
                    && disks.stream().noneMatch(disk -> disk.partitions().contains(partition.name()));
        }

        public long roomBytes() {
            return disks.stream()
                    .filter(Disk::isOpen)
                    .mapToLong(Disk::roomBytes)
                    .sum();
        }
    }

    /** A log directory. Its room is the free space above the reserve. */
    public record Disk(String path, State state, long roomBytes, Set<TopicPartition> partitions) {
        /** Only an open disk gets replicas. */
        public enum State {
            OPEN,
            CORDONED,
            FAILED
        }

        public boolean isOpen() {
            return state == State.OPEN;
        }

        /** A broker picks the disk of a new replica itself, so the replica must fit on each of its open disks. */
        public static long leastRoomBytes(List<Disk> disks) {
            return disks.stream()
                    .filter(Disk::isOpen)
                    .mapToLong(Disk::roomBytes)
                    .min()
                    .orElse(0);
        }
    }

    /**
     * A partition.
     *
     * @param replicas those that it has once its reassignment has ended
     * @param leader -1 if it is offline
     * @param removing the replicas that its reassignment removes
     * @param isPinned whether a plan must leave it where it is, as while it moves
     */
    public record Partition(
            TopicPartition name,
            Uuid topicId,
            List<Integer> replicas,
            List<Integer> removing,
            List<Integer> isr,
            int leader,
            long sizeBytes,
            long bytesPerSecond,
            boolean isPinned) {
        public boolean isUnderReplicated() {
            return !isr.containsAll(replicas);
        }
    }
}
