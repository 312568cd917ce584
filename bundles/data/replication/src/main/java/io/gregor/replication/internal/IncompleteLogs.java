package io.gregor.replication.internal;

import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.replication.internal.logdir.DirectoryAssignments;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.LocalReplicaChanges.PartitionInfo;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica that has lost records from leading, since its followers would drop theirs too. The broker reports its
 * directory as lost (KIP-858), so that no controller elects it, and refuses an election that came before the report.
 * Owned by {@link LeadershipChanges}, under its lock.
 *
 * <pre>
 *   waiting ──another replica leads──▶ copying ──joins the ISR──▶ whole
 *      └───the operator accepts the loss, or puts the log back─────▲
 * </pre>
 */
final class IncompleteLogs {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");
    private static final int NAMED = 5;

    private final int brokerId;
    private final IncompleteReplicas incomplete;
    private final DirectoryAssignments assignments;
    private final Partitions partitions;

    /** Those that the log has named as waiting. */
    private final Set<TopicIdPartition> reported = new HashSet<>();

    IncompleteLogs(
            int brokerId, IncompleteReplicas incomplete, DirectoryAssignments assignments, Partitions partitions) {
        this.brokerId = brokerId;
        this.incomplete = incomplete;
        this.assignments = assignments;
        this.partitions = partitions;
    }

    /** Decides on the partitions of a change, before it is applied. Leaves only whole ones in its directories. */
    void decide(LocalReplicaChanges changes) {
        if (incomplete.isEmpty()) {
            return;
        }
        List<Replica> waiting = new ArrayList<>();
        List<Replica> copied = new ArrayList<>();
        List<Replica> whole = new ArrayList<>();
        List<TopicIdPartition> ended = new ArrayList<>();
        for (Replica replica : incomplete.all()) {
            TopicIdPartition id = replica.id();
            PartitionInfo change = change(changes, id.topicPartition());
            if (change == null || !change.topicId().equals(id.topicId())) {
                if (change != null || changes.deletes().contains(id.topicPartition())) {
                    ended.add(id);
                }
            } else if (hasCaughtUp(replica, change.partition())) {
                changes.directoryIds().put(id, change.partition().directory(brokerId));
                whole.add(replica);
                ended.add(id);
            } else {
                changes.directoryIds().remove(id);
                assignments.reportLost(id, change.partition().directory(brokerId));
                (hasOtherLeader(change.partition()) ? copied : waiting).add(replica);
            }
        }
        // The fetcher begins the copy of a log with a hole, when the leader has responded.
        copied.removeIf(replica ->
                replica.endOffset() == Replica.COPYING || replica.hole().isPresent());
        waiting.removeIf(replica -> !reported.add(replica.id()));
        ended.forEach(reported::remove);
        incomplete.update(
                copied.stream()
                        .map(replica -> new Replica(replica.id(), Replica.COPYING))
                        .toList(),
                ended);
        report(waiting, copied, whole);
    }

    /**
     * Whether a leader has taken the replica into the ISR. That can complete a reassignment which removes this leader. A
     * replica opens its log only when it is out of the ISR and cannot be elected, so it has no other way in.
     */
    private boolean hasCaughtUp(Replica replica, PartitionRegistration state) {
        if (replica.hole().isPresent() || !Replicas.contains(state.isr, brokerId)) {
            return false;
        }
        Partition partition = partitions.online(replica.id().topicPartition());
        boolean hasCopied = partition != null && partition.log() != null;
        return hasOtherLeader(state)
                || (hasCopied && !state.hasLeader() && assignments.isLost(state.directory(brokerId)));
    }

    private static @Nullable PartitionInfo change(LocalReplicaChanges changes, TopicPartition partition) {
        return changes.leaders().getOrDefault(partition, changes.followers().get(partition));
    }

    /** Whether the partition takes no role in this state. Without an open log, it serves nobody. */
    boolean isWaiting(Partition partition, PartitionRegistration state) {
        return !incomplete.isEmpty()
                && incomplete
                        .find(new TopicIdPartition(partition.topicId(), partition.topicPartition()))
                        .isPresent()
                && (state.leader == brokerId || (partition.log() == null && !mayCopy(state)));
    }

    private boolean mayCopy(PartitionRegistration state) {
        return state.hasLeader() && (assignments.isLost(state.directory(brokerId)) || !assignments.isSupported());
    }

    private boolean hasOtherLeader(PartitionRegistration state) {
        return state.hasLeader() && state.leader != brokerId;
    }

    /** The next change of these partitions treats them as whole. Returns their names. */
    Set<TopicPartition> accept(Collection<Replica> replicas, String user) {
        List<TopicIdPartition> ids = replicas.stream().map(Replica::id).toList();
        incomplete.update(List.of(), ids);
        ids.forEach(reported::remove);
        for (Replica replica : replicas) {
            LOGGER.warn("loss of records is accepted: user={} {}", user, describe(List.of(replica)));
        }
        return ids.stream().map(TopicIdPartition::topicPartition).collect(Collectors.toSet());
    }

    private void report(List<Replica> waiting, List<Replica> copied, List<Replica> whole) {
        if (!waiting.isEmpty()) {
            LOGGER.error(
                    "replicas have lost records, and serve nobody until another replica leads: count={} {}; if none can be"
                            + " elected, stop this node and put the disk or the files back, or give up what is missing:"
                            + " gregor shell replica:accept --all says what that loses",
                    waiting.size(),
                    describe(waiting));
        }
        if (!copied.isEmpty()) {
            LOGGER.warn(
                    "replicas have lost records, and copy them from their leaders: count={} {}",
                    copied.size(),
                    describe(copied));
        }
        if (!whole.isEmpty()) {
            LOGGER.info(
                    "replicas are whole again: count={} example={}",
                    whole.size(),
                    whole.get(0).id().topicPartition());
        }
    }

    private static String describe(List<Replica> replicas) {
        return replicas.stream()
                        .map(replica -> "partition=" + replica.id().topicPartition() + " (" + replica.evidence() + ")")
                        .sorted()
                        .limit(NAMED)
                        .collect(Collectors.joining(" "))
                + (replicas.size() > NAMED ? " and more" : "");
    }
}
