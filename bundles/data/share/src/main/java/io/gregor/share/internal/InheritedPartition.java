package io.gregor.share.internal;

import io.gregor.internal.replication.Replicas;
import io.gregor.internal.resident.share.ShareState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * What a predecessor has left of a share partition, in this version's types. Owned by the activating thread until the
 * share partition has it.
 *
 * @param locks not scheduled yet, so the time without an owner does not count against a member
 */
record InheritedPartition(
        RecordsInFlight records,
        Collection<AcquisitionLock> locks,
        List<StateChange> unwritten,
        List<StateChange.DeadLetters> deadLetters) {
    static InheritedPartition of(ShareState.Partition left, AcquisitionLockTimeoutHandler timeouts) {
        Map<Long, AcquisitionLock> locks = new HashMap<>();
        InFlightWindow window =
                new InFlightWindow(left.window(), leftMs -> locks.computeIfAbsent(leftMs, timeouts::inheritedLock));
        return new InheritedPartition(
                new RecordsInFlight(window),
                locks.values(),
                left.unwritten().stream().map(StateChange::inherited).toList(),
                left.deadLetters().stream()
                        .map(StateChange.DeadLetters::inherited)
                        .toList());
    }

    /** Whether no other broker can have led meanwhile. A topic that was created again starts with the same epochs. */
    static boolean isLedAsBefore(ShareState.Partition left, Replicas replicas) {
        TopicPartition partition = left.key().topicIdPartition().topicPartition();
        return replicas.isLeader(partition)
                && replicas.leader(partition).leaderEpoch() == left.leaderEpoch()
                && replicas.log(partition)
                        .flatMap(UnifiedLog::topicId)
                        .equals(Optional.of(left.key().topicId()));
    }
}
