package io.gregor.internal.replication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/**
 * A reassignment in progress. Immutable.
 *
 * @param from the replicas before it, in no particular order
 * @param to the replicas after it, the preferred leader first
 * @param copies the new replicas, and the other target replicas that are out of sync
 */
public record Reassignment(TopicPartition partition, List<Integer> from, List<Integer> to, List<Copy> copies) {
    /**
     * One target replica.
     *
     * @param progress empty unless both the leader and the replica have reported their sizes
     */
    public record Copy(ReplicaStatus replica, Optional<Progress> progress) {}

    /**
     * How far one or several replicas are.
     *
     * @param totalBytes the size of the leader's local segments; at least {@code copiedBytes}
     * @param bytesPerSecond how fast the replica grows
     * @param producedPerSecond how fast the leader's log grows, in bytes
     */
    public record Progress(long copiedBytes, long totalBytes, long bytesPerSecond, long producedPerSecond) {
        /** The time until all is copied at these rates; empty if the replica does not gain on the leader. */
        public OptionalLong leftMs() {
            if (copiedBytes == totalBytes) {
                return OptionalLong.of(0);
            }
            long gain = bytesPerSecond - producedPerSecond;
            return gain > 0 ? OptionalLong.of((totalBytes - copiedBytes) * 1000 / gain) : OptionalLong.empty();
        }

        /** The sum of both. */
        public Progress plus(Progress other) {
            return new Progress(
                    copiedBytes + other.copiedBytes,
                    totalBytes + other.totalBytes,
                    bytesPerSecond + other.bytesPerSecond,
                    producedPerSecond + other.producedPerSecond);
        }
    }

    /**
     * The time until all these copies are complete; empty if it cannot be estimated. The copies to one broker share its
     * throttle, network and disks, so they count as one, and the slowest broker decides.
     */
    public static OptionalLong leftMs(List<Copy> copies) {
        Map<Integer, Progress> byBroker = new HashMap<>();
        for (Copy copy : copies) {
            if (copy.progress().isEmpty()) {
                return OptionalLong.empty();
            }
            byBroker.merge(copy.replica().brokerId(), copy.progress().get(), Progress::plus);
        }
        List<OptionalLong> times =
                byBroker.values().stream().map(Progress::leftMs).toList();
        return times.contains(OptionalLong.empty())
                ? OptionalLong.empty()
                : times.stream().mapToLong(OptionalLong::getAsLong).max();
    }
}
