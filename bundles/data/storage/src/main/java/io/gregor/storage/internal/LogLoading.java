package io.gregor.storage.internal;

import io.gregor.internal.storage.IncompleteReplicas;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the logs at broker startup. Logs that the metadata does not assign to this broker are marked as stray. A
 * directory move that a crash interrupted is either completed or left to be resumed. Replicas that have lost records are noted. Immutable. Used once, by the
 * metadata loader thread.
 */
record LogLoading(int nodeId, TopicsImage topics, LogManager manager, IncompleteReplicas incomplete) {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogLoading.class);

    void load() throws Exception {
        Map<TopicIdPartition, Uuid> assigned = assigned();
        List<StoredLogs> stored = manager.liveLogDirs().stream()
                .map(directory -> new StoredLogs(
                        directory,
                        manager.directoryId(directory.getAbsolutePath()).orElse(DirectoryId.LOST)))
                .toList();
        assigned.forEach((partition, directory) -> DuplicateLogs.setAside(partition, directory, stored));
        stored.forEach(StoredLogs::setAsideFutureLogsWithHoles);
        LossSurvey losses = new LossSurvey(assigned, this::mayBeElected, stored, manager, incomplete);
        losses.beforeLoading();
        stored.forEach(directory -> directory.dropStaleCheckpoints(assigned::containsKey));
        manager.startup(topics.topicsByName().keySet(), this::isStray);
        losses.afterLoading();
        Set<TopicPartition> moving = moving();
        manager.recoverAbandonedFutureLogs(nodeId, this::directoryOfAbandoned);
        moving.removeAll(moving());
        moving.forEach(manager::resumeCleaning);
    }

    /** False for a replica that has to catch up with a leader first, such as one that a new broker has just got. */
    private boolean mayBeElected(TopicIdPartition id) {
        PartitionRegistration state = topics.getPartition(id.topicId(), id.partition());
        return !state.hasLeader() || Replicas.contains(state.isr, nodeId) || Replicas.contains(state.elr, nodeId);
    }

    /** Returns the partitions that have a future log in another directory. */
    private Set<TopicPartition> moving() {
        Set<TopicPartition> moving = new HashSet<>();
        for (UnifiedLog log : manager.allLogs()) {
            if (log.isFuture()) {
                moving.add(log.topicPartition());
            }
        }
        return moving;
    }

    private boolean isStray(UnifiedLog log) {
        if (log.topicId().isEmpty()) {
            LOGGER.info("stray log without a topic id: directory={}", log.dir());
            return true;
        }
        List<Integer> replicas = topics.partitionReplicas(
                log.topicId().get(), log.topicPartition().partition());
        return LogManager.isStrayReplica(replicas, nodeId, log);
    }

    /**
     * Returns a partition's assigned directory only if its current log is missing; a future log in that directory then
     * replaces it. While the current log exists, the future log may lack acknowledged records, so it has to catch up
     * first. Kafka does not make this distinction.
     */
    private Uuid directoryOfAbandoned(Uuid topicId, int partition, int broker) {
        TopicImage topic = topics.getTopic(topicId);
        PartitionRegistration registration = topics.getPartition(topicId, partition);
        if (topic == null || registration == null) {
            return DirectoryId.UNASSIGNED;
        }
        UnifiedLog current =
                manager.getLog(new TopicPartition(topic.name(), partition)).orElse(null);
        boolean isHere = current != null && Objects.equals(current.topicId().orElse(null), topicId);
        return isHere ? DirectoryId.UNASSIGNED : registration.directory(broker);
    }

    /** This broker's replicas, each with the directory that the metadata names. */
    private Map<TopicIdPartition, Uuid> assigned() {
        Map<TopicIdPartition, Uuid> assigned = new HashMap<>();
        for (TopicImage topic : topics.topicsById().values()) {
            topic.partitions().forEach((index, registration) -> {
                if (Replicas.contains(registration.replicas, nodeId)) {
                    assigned.put(new TopicIdPartition(topic.id(), index, topic.name()), registration.directory(nodeId));
                }
            });
        }
        return assigned;
    }
}
