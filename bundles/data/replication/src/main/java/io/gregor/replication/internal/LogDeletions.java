package io.gregor.replication.internal;

import io.gregor.internal.storage.Logs;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.LocalReplicaChanges.PartitionInfo;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the logs of replicas that the metadata has taken from this broker. Immutable; one thread at a time. */
record LogDeletions(Logs logs, HighWatermarkCheckpoints highWatermarks) {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");

    /**
     * The first delta has all replicas, but not the deletions since the image with which the logs were loaded. Each
     * loaded log was assigned in that image, so one that is missing now was taken away since.
     */
    void deleteUnassigned(LocalReplicaChanges all) {
        delete(logs.manager().allLogs().stream()
                .filter(log -> {
                    PartitionInfo assigned = all.leaders()
                            .getOrDefault(log.topicPartition(), all.followers().get(log.topicPartition()));
                    return assigned == null || !log.topicId().equals(Optional.of(assigned.topicId()));
                })
                .map(UnifiedLog::topicPartition)
                .collect(Collectors.toSet()));
    }

    /** Also rewrites the high watermarks soon. A start would take a stale one for the trace of a lost log. */
    void delete(Set<TopicPartition> deleted) {
        logs.manager()
                .asyncDelete(
                        new HashSet<>(deleted),
                        false,
                        (partition, fault) -> LOGGER.error("log could not be deleted: partition={}", partition, fault));
        if (!deleted.isEmpty()) {
            highWatermarks.writeSoon();
        }
    }
}
