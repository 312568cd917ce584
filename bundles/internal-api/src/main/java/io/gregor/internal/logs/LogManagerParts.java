package io.gregor.internal.logs;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.transaction.TransactionLogConfig;
import org.apache.kafka.coordinator.transaction.TransactionStateManagerConfig;
import org.apache.kafka.metadata.ConfigRepository;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** What Kafka's log manager is built on. Immutable; any thread. */
public record LogManagerParts(
        List<FilteredDirectory> directories,
        KafkaScheduler scheduler,
        BrokerTopicStats topicStats,
        ExplainingFailureChannel failureChannel) {
    /** Starts no thread and touches no file. */
    public static LogManagerParts of(NodeConfig node) {
        return new LogManagerParts(
                node.logDirs().stream().map(FilteredDirectory::new).toList(),
                new KafkaScheduler(node.values().backgroundThreads()),
                new BrokerTopicStats(new RemoteLogManagerConfig(node.values()).isRemoteStorageSystemEnabled()),
                new ExplainingFailureChannel(node.logDirs().size()));
    }

    /**
     * Locks the directories, and loads no log.
     *
     * @param configs supplies a topic's config when a log is created
     * @throws org.apache.kafka.common.KafkaException if another process uses a directory
     */
    public LogManager open(NodeConfig node, NodeIdentity identity, ConfigRepository configs, Time time)
            throws IOException {
        AbstractKafkaConfig values = node.values();
        TransactionLogConfig transactions = new TransactionLogConfig(values);
        List<File> offline = new ArrayList<>();
        for (File directory : directories) {
            if (!identity.directoryIds().containsKey(directory.getAbsolutePath())) {
                offline.add(directory);
            }
        }
        LogCounts counts = new LogCounts();
        AtomicReference<LogManager> made = new AtomicReference<>();
        made.set(
                new LogManager(
                        List.<File>copyOf(directories),
                        offline,
                        configs,
                        new LogConfig(node.topicDefaults()),
                        new CleanerConfig(values),
                        values.numRecoveryThreadsPerDataDir(),
                        values.logFlushSchedulerIntervalMs(),
                        values.logFlushOffsetCheckpointIntervalMs(),
                        values.logFlushStartOffsetCheckpointIntervalMs(),
                        values.logCleanupIntervalMs(),
                        new TransactionStateManagerConfig(values).transactionMaxTimeoutMs(),
                        new ProducerStateManagerConfig(
                                transactions.producerIdExpirationMs(),
                                transactions.transactionPartitionVerificationEnable()),
                        transactions.producerIdExpirationCheckIntervalMs(),
                        scheduler,
                        topicStats,
                        failureChannel,
                        time,
                        new RemoteLogManagerConfig(values).isRemoteStorageSystemEnabled(),
                        values.logInitialTaskDelayMs(),
                        (config, dirs, logs, failures, clock) -> new DormantLogCleaner(
                                config,
                                dirs,
                                logs,
                                failures,
                                clock,
                                scheduler,
                                () -> moving(Objects.requireNonNull(made.get())))) {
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
                            counts.forget();
                        }
                    }

                    @Override
                    public void checkpointLogRecoveryOffsets() {
                        checkpointStartOffsetsFirst(this);
                        super.checkpointLogRecoveryOffsets();
                    }

                    @Override
                    public void checkpointRecoveryOffsetsInDir(File directory) {
                        checkpointStartOffsetsFirst(this);
                        super.checkpointRecoveryOffsetsInDir(directory);
                    }

                    @Override
                    public void replaceCurrentWithFutureLog(TopicPartition partition) throws IOException {
                        try {
                            super.replaceCurrentWithFutureLog(partition);
                        } finally {
                            counts.forget();
                        }
                    }
                });
        return Objects.requireNonNull(made.get());
    }

    /**
     * DeleteRecords raises a recovery point to the log start offset, without a sync. If a power failure took those records
     * and no checkpoint had the start offset, the next start would conclude that somebody has deleted segments.
     */
    private static void checkpointStartOffsetsFirst(LogManager manager) {
        if (manager.allLogs().stream()
                .anyMatch(log -> log.recoveryPoint() == log.logStartOffset()
                        && log.recoveryPoint() > log.activeSegment().baseOffset())) {
            manager.checkpointLogStartOffsets();
        }
    }

    /** Returns the partitions that were loaded with a future log in another directory. */
    private static List<TopicPartition> moving(LogManager manager) {
        return manager.allLogs().stream()
                .filter(UnifiedLog::isFuture)
                .map(UnifiedLog::topicPartition)
                .toList();
    }
}
