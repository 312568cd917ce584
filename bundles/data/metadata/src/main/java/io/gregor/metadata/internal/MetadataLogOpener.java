package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.metadata.RaftState;
import io.gregor.shared.disk.DiskAccess;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.util.KafkaScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Locks, checks and opens the metadata log, which recovers it where needed. Immutable. */
final class MetadataLogOpener {
    private static final Logger LOGGER = LoggerFactory.getLogger(MetadataLogOpener.class);

    private MetadataLogOpener() {}

    /** One of several controllers fetches again what recovery cuts. */
    private static boolean hasOnlyCopy(NodeConfig config) {
        QuorumConfig quorum = new QuorumConfig(config.values());
        return (quorum.voters().isEmpty() ? quorum.bootstrapServers() : quorum.voters()).size() == 1;
    }

    /** Starts the log's scheduler, whose thread has this prefix. Throws a {@link StorageFaultException} if it fails. */
    static RaftState.Log open(NodeConfig config, String threadPrefix) {
        MetadataDirectory directory;
        try {
            directory = new MetadataDirectory(config);
        } catch (IOException fault) {
            throw DiskAccess.explain(config.metadataLogDir(), fault);
        }
        KafkaScheduler scheduler = new KafkaScheduler(1, true, threadPrefix + "-scheduler");
        scheduler.startup();
        Path folder = directory.folder().toPath();
        try {
            MetadataFiles files = new MetadataFiles(folder);
            files.check();
            if (config.roles().contains(Role.CONTROLLER)) {
                files.checkBootstrap();
                if (hasOnlyCopy(config)) {
                    files.checkCommitted();
                }
            }
            KafkaRaftLog log = KafkaRaftLog.createLog(
                    Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                    Uuid.METADATA_TOPIC_ID,
                    directory.folder(),
                    Time.SYSTEM,
                    scheduler,
                    new MetadataLogConfig(config.values()),
                    config.nodeId());
            new CommittedOffset(log, folder).restore();
            return new RaftState.Log(log, scheduler, folder, directory.lock());
        } catch (IOException | RuntimeException | InternalError fault) {
            Utils.swallow(LOGGER, scheduler::shutdown);
            Utils.closeQuietly(directory, "metadata directory lock");
            throw fault instanceof ConfigException refused ? refused : DiskAccess.explain(folder, fault);
        }
    }
}
