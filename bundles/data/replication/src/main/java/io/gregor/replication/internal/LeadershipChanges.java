package io.gregor.replication.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.resident.replication.ReplicasState;
import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.replication.internal.fetcher.FetcherConfig;
import io.gregor.replication.internal.fetcher.ReplicaFetcherManager;
import io.gregor.replication.internal.logdir.DirectoryAssignments;
import io.gregor.replication.internal.logdir.DirectoryMoves;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.Partitions;
import io.gregor.replication.internal.partition.ReplicaMetrics;
import io.gregor.shared.metadata.MovedReplicas;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.LocalReplicaChanges.PartitionInfo;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.server.common.StopPartition;
import org.apache.kafka.server.purgatory.DelayedProduce;
import org.apache.kafka.server.purgatory.DelayedRemoteListOffsets;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies metadata changes to this broker's partitions: first deletions, since a new partition may reuse a name, then
 * leaders, then followers. Metadata changes, directory failures and new fetcher settings apply one at a
 * time. Shared: any thread.
 */
final class LeadershipChanges {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");

    private final BrokerContext broker;
    private final Partitions partitions;
    private final HighWatermarkCheckpoints highWatermarks;
    private final DirectoryAssignments assignments;
    private final DirectoryMoves moves;
    private final ReplicaFetcherManager fetchers;
    private final ReplicaMetrics metrics;
    private final @Nullable RemoteLogNotifier remote;
    private final LogDeletions deletions;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final LogAdmission admission;

    @GuardedBy("lock")
    private final IncompleteLogs incomplete;

    @GuardedBy("lock")
    private boolean isFirstDelta = true;

    LeadershipChanges(
            BrokerContext broker,
            Partitions partitions,
            HighWatermarkCheckpoints highWatermarks,
            DirectoryAssignments assignments,
            DirectoryMoves moves,
            ReplicaFetcherManager fetchers,
            ReplicaMetrics metrics) {
        this.broker = broker;
        this.partitions = partitions;
        this.highWatermarks = highWatermarks;
        this.assignments = assignments;
        this.moves = moves;
        this.fetchers = fetchers;
        this.metrics = metrics;
        this.admission = new LogAdmission(broker.logs().manager());
        this.incomplete = new IncompleteLogs(broker.id(), broker.logs().incomplete(), assignments, partitions);
        this.deletions = new LogDeletions(broker.logs(), highWatermarks);
        this.remote = broker.remote() == null
                ? null
                : new RemoteLogNotifier(broker, broker.remote().manager());
    }

    /** Applies the part of a delta that concerns this broker. */
    void apply(TopicsDelta delta) {
        broker.logs().creating(() -> applyLocally(delta));
    }

    private void applyLocally(TopicsDelta delta) {
        LocalReplicaChanges changes = delta.localChanges(broker.id());
        changes.deletes().addAll(MovedReplicas.awayFrom(broker.id(), delta));
        changes.deletes().removeIf(deleted -> isOfAnotherTopic(deleted, delta.image()));
        synchronized (lock) {
            if (isFirstDelta) {
                isFirstDelta = false;
                deletions.deleteUnassigned(changes);
            }
            delete(changes.deletes(), delta);
            // a request to the wrong broker leaves meters too
            delta.deletedTopicIds().forEach(id -> forgetMeters(delta.image().getTopic(id)));
            admission.decide(changes);
            incomplete.decide(changes);
            if (!changes.leaders().isEmpty() || !changes.followers().isEmpty()) {
                OffsetCheckpoints checkpoints = highWatermarks.stored();
                for (Map.Entry<TopicPartition, PartitionInfo> led :
                        changes.leaders().entrySet()) {
                    lead(led.getKey(), led.getValue(), changes, checkpoints);
                }
                for (Map.Entry<TopicPartition, PartitionInfo> followed :
                        changes.followers().entrySet()) {
                    follow(followed.getKey(), followed.getValue(), changes, checkpoints);
                }
                forgetLeaderMetrics(changes.followers().keySet());
                if (remote != null) {
                    remote.changed(online(
                            changes.leaders().keySet(), changes.followers().keySet()));
                }
            }
            // last, so that listeners and remote storage know the new role before records change
            fetchers.update(Stream.of(
                            changes.deletes(),
                            changes.leaders().keySet(),
                            changes.followers().keySet())
                    .flatMap(Set::stream)
                    .toList());
            assignments.compare(changes.directoryIds(), moves);
        }
    }

    /** After a failed update, a delta comes twice. The name may belong to the topic that it has created by then. */
    private boolean isOfAnotherTopic(TopicPartition deleted, TopicsImage before) {
        Partition here = partitions.find(deleted);
        TopicImage topic = before.getTopic(deleted.topic());
        return here != null && topic != null && !here.topicId().equals(topic.id());
    }

    /** Creates the partitions of a predecessor. The next delta must have all topics, as that of a snapshot does. */
    void inherit(List<ReplicasState.Partition> left) {
        synchronized (lock) {
            left.forEach(new InheritedPartitions(broker, partitions, metrics, moves, remote)::add);
        }
    }

    /** Gives the waiting partitions their logs, as far as there is room. */
    void admitWaiting(Supplier<MetadataImage> applied) {
        synchronized (lock) {
            if (admission.hasRoomAgain()) {
                repeat(admission.waiting(), applied.get());
            }
        }
    }

    /** Lets incomplete replicas take their roles with the records that they have. */
    void acceptLoss(Supplier<List<IncompleteReplicas.Replica>> chosen, String user, Supplier<MetadataImage> applied) {
        synchronized (lock) {
            repeat(incomplete.accept(chosen.get(), user), applied.get());
        }
    }

    private void repeat(Set<TopicPartition> chosen, MetadataImage image) {
        apply(Repetition.of(partitions.all().stream().filter(one -> chosen.contains(one.topicPartition())), image));
    }

    /** Called after a broker's registration has changed: a leader may have a new address. */
    void brokersChanged() {
        synchronized (lock) {
            fetchers.updateAll();
        }
    }

    void reconfigureFetchers(FetcherConfig config) {
        synchronized (lock) {
            fetchers.reconfigure(config);
        }
    }

    private List<Partition> online(Set<TopicPartition> led, Set<TopicPartition> followed) {
        return Stream.concat(led.stream(), followed.stream())
                .map(partitions::online)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Called after the log configuration of these topics has changed. */
    void settingsChanged(Set<String> topics) {
        if (remote == null || topics.isEmpty()) {
            return;
        }
        synchronized (lock) {
            Map<String, List<Partition>> byTopic = partitions.all().stream()
                    .filter(partition -> !partition.isOffline()
                            && topics.contains(partition.topicPartition().topic()))
                    .collect(Collectors.groupingBy(
                            partition -> partition.topicPartition().topic()));
            byTopic.forEach(remote::settingsChanged);
        }
    }

    @GuardedBy("lock")
    private void lead(
            TopicPartition topicPartition,
            PartitionInfo change,
            LocalReplicaChanges changes,
            OffsetCheckpoints checkpoints) {
        Partition partition = findOrCreate(topicPartition, change.topicId());
        if (partition == null || waits(partition, change)) {
            return;
        }
        boolean isNew = partition.log() == null;
        try {
            partition.makeLeader(change.partition(), isNew, checkpoints, directory(topicPartition, change, changes));
            moves.resume(partition);
        } catch (RuntimeException e) {
            failed(partition, change, "leader", e);
        }
    }

    @GuardedBy("lock")
    private void follow(
            TopicPartition topicPartition,
            PartitionInfo change,
            LocalReplicaChanges changes,
            OffsetCheckpoints checkpoints) {
        Partition partition = findOrCreate(topicPartition, change.topicId());
        if (partition == null || waits(partition, change)) {
            return;
        }
        boolean isNew = partition.log() == null;
        try {
            if (partition.makeFollower(
                    change.partition(), isNew, checkpoints, directory(topicPartition, change, changes))) {
                partition.notifyBecomingFollower();
            }
            moves.resume(partition);
            broker.purgatories().leadershipLost(partition.key());
        } catch (RuntimeException e) {
            failed(partition, change, "follower", e);
        }
    }

    @GuardedBy("lock")
    private boolean waits(Partition partition, PartitionInfo change) {
        boolean waits =
                admission.isWaiting(partition.topicPartition()) || incomplete.isWaiting(partition, change.partition());
        if (waits) {
            partition.markFailed(change.partition().leaderEpoch);
        }
        return waits;
    }

    private static Uuid directory(TopicPartition partition, PartitionInfo change, LocalReplicaChanges changes) {
        Uuid assigned = changes.directoryIds().get(new TopicIdPartition(change.topicId(), partition));
        return assigned == null ? DirectoryId.UNASSIGNED : assigned;
    }

    /** A storage error takes the partition offline. After any other error, its next metadata change tries again. */
    private void failed(Partition partition, PartitionInfo change, String role, RuntimeException fault) {
        if (fault instanceof KafkaStorageException) {
            LOGGER.info(
                    "become-{} skipped, log directory is offline: partition={} reason={}",
                    role,
                    partition.topicPartition(),
                    fault.getMessage());
            takeOffline(partition);
        } else if (fault instanceof UncheckedIOException) {
            LOGGER.error("become-{} failed, partition is offline: {}", role, partition, fault);
            takeOffline(partition);
        } else {
            LOGGER.error("become-{} failed, the partition's next change retries it: {}", role, partition, fault);
            partition.markFailed(change.partition().leaderEpoch);
            broker.purgatories().leadershipLost(partition.key());
        }
    }

    @GuardedBy("lock")
    private @Nullable Partition findOrCreate(TopicPartition topicPartition, Uuid topicId) {
        Partition existing = partitions.find(topicPartition);
        if (existing == null) {
            return create(topicPartition, topicId);
        }
        boolean isSameTopic = existing.topicId().equals(topicId);
        if (existing.isOffline()) {
            if (!isSameTopic) {
                return create(topicPartition, topicId);
            }
            LOGGER.warn("partition stays offline: partition={} topicId={}", topicPartition, topicId);
            return null;
        }
        if (!isSameTopic) {
            LOGGER.error(
                    "partition is here under another topic id: partition={} topicId={} here={}",
                    topicPartition,
                    topicId,
                    existing.topicId());
            return null;
        }
        return existing;
    }

    private Partition create(TopicPartition topicPartition, Uuid topicId) {
        Partition partition = new Partition(broker, topicPartition, topicId);
        partitions.put(partition);
        metrics.add(partition);
        return partition;
    }

    @GuardedBy("lock")
    private void delete(Set<TopicPartition> deleted, TopicsDelta delta) {
        if (deleted.isEmpty()) {
            return;
        }
        LOGGER.info("deleting partitions: count={}", deleted.size());
        Set<StopPartition> tiered =
                remote == null ? Set.of() : remote.leaving(deleted, partitions, delta::topicWasDeleted);
        Set<String> topics = new HashSet<>();
        for (TopicPartition topicPartition : deleted) {
            Partition partition = partitions.remove(topicPartition);
            if (partition != null) {
                topics.add(topicPartition.topic());
                partition.delete();
                moves.forget(topicPartition);
                removeMetrics(topicPartition);
                broker.purgatories().leadershipLost(partition.key());
            }
        }
        partitions.absent(topics, false).forEach(broker.logs().topicStats()::removeMetrics);
        deletions.delete(deleted);
        if (remote != null) {
            remote.stop(tiered);
        }
    }

    void close(boolean isNodeRunning) {
        synchronized (lock) {
            fetchers.close();
        }
        if (remote != null) {
            remote.close(isNodeRunning);
        }
    }

    private void forgetMeters(@Nullable TopicImage deleted) {
        if (deleted != null) {
            broker.logs().topicStats().removeMetrics(deleted.name());
        }
    }

    private void removeMetrics(TopicPartition topicPartition) {
        metrics.remove(topicPartition);
        DelayedProduce.removePartitionMetrics(topicPartition);
        if (remote != null) {
            DelayedRemoteListOffsets.removePartitionMetrics(topicPartition);
        }
    }

    private void forgetLeaderMetrics(Set<TopicPartition> followed) {
        Set<String> topics = new HashSet<>();
        followed.forEach(partition -> topics.add(partition.topic()));
        partitions.absent(topics, true).forEach(broker.logs().topicStats()::removeOldLeaderMetrics);
    }

    /** Takes the partitions in a directory that has failed offline. */
    void directoryFailed(String directory) {
        synchronized (lock) {
            for (Partition partition : partitions.all()) {
                UnifiedLog log = partition.log();
                if (log != null && log.parentDir().equals(directory)) {
                    LOGGER.warn(
                            "partition goes offline with its log directory: partition={} directory={}",
                            partition.topicPartition(),
                            directory);
                    takeOffline(partition);
                }
            }
            fetchers.updateAll();
            moves.directoryFailed(directory);
            highWatermarks.forget(directory);
        }
    }

    private void takeOffline(Partition partition) {
        partition.markOffline();
        moves.forget(partition.topicPartition());
        removeMetrics(partition.topicPartition());
        broker.purgatories().leadershipLost(partition.key());
    }
}
