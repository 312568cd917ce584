package io.gregor.replication.internal.status;

import io.gregor.internal.replication.LagCause;
import io.gregor.internal.replication.Reassignment;
import io.gregor.internal.replication.Reassignment.Copy;
import io.gregor.internal.replication.Reassignment.Progress;
import io.gregor.internal.replication.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** Computes the progress of reassignments from two measurements of their logs. Immutable. */
record ProgressEstimate(LogSizes earlier, LogSizes now) {
    /** A throttle lets bursts through and then pauses, so a shorter interval says little about a throttled rate. */
    private static final long STEADY_INTERVAL_MS = 15_000;

    Reassignment of(PartitionMetadata partition, List<ReplicaStatus> replicas) {
        PartitionRegistration registration = partition.registration();
        List<Integer> from = Replicas.toList(Replicas.copyWithout(registration.replicas, registration.addingReplicas));
        List<Integer> to = Replicas.toList(Replicas.copyWithout(registration.replicas, registration.removingReplicas));
        List<Copy> copies = replicas.stream()
                .filter(one -> to.contains(one.brokerId())
                        && (!from.contains(one.brokerId()) || one.outOfSync().isPresent()))
                .map(one -> new Copy(one, progress(partition, one)))
                .toList();
        return new Reassignment(partition.name(), from, to, copies);
    }

    private Optional<Progress> progress(PartitionMetadata partition, ReplicaStatus replica) {
        ReplicaId leader = partition.replica(partition.leader());
        Long total = now.bytes().get(leader);
        Long copied = now.bytes().get(partition.replica(replica.brokerId()));
        if (total == null || copied == null) {
            return Optional.empty();
        }
        return Optional.of(replica.outOfSync()
                .map(out -> new Progress(
                        Math.min(copied, total),
                        total,
                        rate(partition, replica.brokerId(), out, copied),
                        now.rateSince(earlier, leader)))
                .orElseGet(() -> new Progress(total, total, 0, 0)));
    }

    private long rate(PartitionMetadata partition, int brokerId, ReplicaStatus.OutOfSync out, long copiedBytes) {
        long measured = now.rateSince(earlier, partition.replica(brokerId));
        if (out.cause().kind() != LagCause.Kind.THROTTLED || now.timeMs() - earlier.timeMs() >= STEADY_INTERVAL_MS) {
            return measured;
        }
        boolean sawItEmpty = !out.isLonger() && Replicas.contains(partition.registration().addingReplicas, brokerId);
        long mean = sawItEmpty ? copiedBytes * 1000 / Math.max(1, out.durationMs()) : measured;
        return Math.min(mean, partition.lowestThrottle(brokerId).orElse(Long.MAX_VALUE));
    }
}
