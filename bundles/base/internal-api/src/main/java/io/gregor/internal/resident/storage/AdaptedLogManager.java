package io.gregor.internal.resident.storage;

import io.gregor.engine.log.DormantLogCleaner;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.storage.SegmentList;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.transaction.TransactionLogConfig;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;
import org.apache.kafka.metadata.ConfigRepository;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Kafka's log manager, made from the node's configuration. It places new logs by {@link LogCounts}, lets its cleaner
 * sleep, lists their segments, and keeps what recovery would destroy. Shared: any thread.
 */
final class AdaptedLogManager extends LogManager {
    private final LogCounts counts = new LogCounts();
    private final ListedLogs listed;

    /** @param made passes this object to its cleaner, which is built later */
    AdaptedLogManager(
            LogManagerParts parts,
            NodeConfig node,
            NodeIdentity identity,
            ConfigRepository configs,
            Time time,
            AtomicReference<LogManager> made)
            throws IOException {
        super(
                List.<File>copyOf(parts.directories()),
                offline(parts, identity),
                configs,
                new LogConfig(node.topicDefaults()),
                new CleanerConfig(node.values()),
                node.values().numRecoveryThreadsPerDataDir(),
                node.values().logFlushSchedulerIntervalMs(),
                node.values().logFlushOffsetCheckpointIntervalMs(),
                node.values().logFlushStartOffsetCheckpointIntervalMs(),
                node.values().logCleanupIntervalMs(),
                new TransactionStateManagerConfig(node.values()).transactionMaxTimeoutMs(),
                new ProducerStateManagerConfig(
                        transactions(node).producerIdExpirationMs(),
                        transactions(node).transactionPartitionVerificationEnable()),
                transactions(node).producerIdExpirationCheckIntervalMs(),
                parts.scheduler(),
                parts.topicStats(),
                parts.failureChannel(),
                time,
                new RemoteLogManagerConfig(node.values()).isRemoteStorageSystemEnabled(),
                node.values().logInitialTaskDelayMs(),
                (config, dirs, logs, failures, clock) -> new DormantLogCleaner(
                        config,
                        dirs,
                        logs,
                        failures,
                        clock,
                        parts.scheduler(),
                        () -> paused(Objects.requireNonNull(made.get()))));
        made.set(this);
        listed = new ListedLogs(parts.scheduler(), this::allLogs);
        parts.scheduler().watch(listed);
    }

    private static List<File> offline(LogManagerParts parts, NodeIdentity identity) {
        return parts.directories().stream()
                .filter(directory -> !identity.directoryIds().containsKey(directory.getAbsolutePath()))
                .map(File.class::cast)
                .toList();
    }

    private static TransactionLogConfig transactions(NodeConfig node) {
        return new TransactionLogConfig(node.values());
    }

    @Override
    public List<File> nextLogDirs() {
        return counts.emptiestFirst(this);
    }

    @Override
    public File createLogDirectory(File directory, String name) {
        File created = super.createLogDirectory(directory, name);
        counts.added(directory);
        return created;
    }

    @Override
    public Optional<UnifiedLog> asyncDelete(
            TopicPartition partition, boolean isFuture, boolean checkpoint, boolean isStray) {
        try {
            return super.asyncDelete(partition, isFuture, checkpoint, isStray);
        } finally {
            listed.changed();
            counts.forget();
        }
    }

    @Override
    public UnifiedLog loadLog(
            File folder,
            boolean wasClosedCleanly,
            Map<TopicPartition, Long> recoveryPoints,
            Map<TopicPartition, Long> startOffsets,
            LogConfig defaults,
            Map<String, LogConfig> overrides,
            ConcurrentMap<String, Integer> remainingSegments,
            Function<UnifiedLog, Boolean> isStray)
            throws IOException {
        TopicPartition partition = UnifiedLog.parseTopicPartitionName(folder);
        long recoveryPoint = recoveryPoints.getOrDefault(partition, 0L);
        if (recoveryPoint > startOffsets.getOrDefault(partition, 0L)) {
            new DamageBeforeRecovery(partition, folder, recoveryPoint, wasClosedCleanly).setAside();
        }
        // The loader removes the list too, but maybe after the renamed segments that it names.
        if (Files.deleteIfExists(SegmentList.EXPECTED.in(folder.toPath())) && !wasClosedCleanly) {
            Utils.flushDir(folder.toPath());
        }
        UnifiedLog log = super.loadLog(
                folder,
                wasClosedCleanly,
                recoveryPoints,
                startOffsets,
                defaults,
                overrides,
                remainingSegments,
                isStray);
        listed.add(log);
        return log;
    }

    /** The scheduler has stopped before. */
    @Override
    public void shutdown(long brokerEpoch) throws IOException {
        try {
            if (cleaner() != null) {
                cleaner().shutdown();
            }
            // The last update removes renamed files, which explain why a segment is shorter than a stale list says.
            listed.updateAll(false);
            listed.updateAll(true);
        } finally {
            super.shutdown(brokerEpoch);
        }
    }

    @Override
    public void checkpointLogRecoveryOffsets() {
        checkpointStartOffsetsFirst();
        super.checkpointLogRecoveryOffsets();
    }

    @Override
    public void checkpointRecoveryOffsetsInDir(File directory) {
        checkpointStartOffsetsFirst();
        super.checkpointRecoveryOffsetsInDir(directory);
    }

    @Override
    public void replaceCurrentWithFutureLog(TopicPartition partition) throws IOException {
        try {
            super.replaceCurrentWithFutureLog(partition);
        } finally {
            listed.changed();
            counts.forget();
        }
    }

    /**
     * DeleteRecords raises a recovery point to the log start offset, without a sync. If a power failure took those records
     * and no checkpoint had the start offset, the next start would conclude that somebody has deleted segments.
     */
    private void checkpointStartOffsetsFirst() {
        if (allLogs().stream().anyMatch(AdaptedLogManager::mayHaveSkippedASync)) {
            checkpointLogStartOffsets();
        }
    }

    /** Whether the start offset is in the unsynced part of the last segment, or has passed a whole one. */
    private static boolean mayHaveSkippedASync(UnifiedLog log) {
        long start = log.logStartOffset();
        return (log.recoveryPoint() == start && start > log.activeSegment().baseOffset())
                || log.logSegments().stream().skip(1).limit(1).anyMatch(second -> second.baseOffset() <= start);
    }

    /**
     * Returns a partition once if it was loaded with a future log, and once if segments are missing. Those could not be
     * put back after the cleaner has merged their neighbours.
     */
    private static List<TopicPartition> paused(LogManager manager) {
        return manager.allLogs().stream()
                .filter(log -> log.isFuture()
                        || Files.exists(SegmentList.MISSING.in(log.dir().toPath())))
                .map(UnifiedLog::topicPartition)
                .toList();
    }
}
