package io.gregor.internal.resident.storage;

import io.gregor.engine.log.FilteredDirectory;
import io.gregor.engine.log.LogScheduler;
import io.gregor.engine.log.RecordingFailureChannel;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.ConfigRepository;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

/** What Kafka's log manager is built on. Immutable; any thread. */
public record LogManagerParts(
        List<FilteredDirectory> directories,
        LogScheduler scheduler,
        BrokerTopicStats topicStats,
        RecordingFailureChannel failureChannel) {
    /** Starts no thread and touches no file. */
    public static LogManagerParts of(NodeConfig node) {
        return new LogManagerParts(
                node.logDirs().stream().map(FilteredDirectory::new).toList(),
                new LogScheduler(node.values().backgroundThreads()),
                new BrokerTopicStats(new RemoteLogManagerConfig(node.values()).isRemoteStorageSystemEnabled()),
                new RecordingFailureChannel(node.logDirs().size()));
    }

    /**
     * Locks the directories, and loads no log.
     *
     * @param configs supplies a topic's config when a log is created
     * @throws org.apache.kafka.common.KafkaException if another process uses a directory
     */
    public LogManager open(NodeConfig node, NodeIdentity identity, ConfigRepository configs, Time time)
            throws IOException {
        return new AdaptedLogManager(this, node, identity, configs, time, new AtomicReference<>());
    }
}
