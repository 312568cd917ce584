package io.gregor.metadata.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.replication.TicklessTimer;
import io.gregor.internal.storage.DiskAccess;
import io.gregor.internal.storage.StorageFaultException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ExternalKRaftMetrics;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaNetworkChannel;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.KafkaRaftClientDriver;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.TimingWheelExpirationService;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.util.KafkaScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kafka's Raft client over the metadata log of this node, with its network and its threads. Shared: any thread. */
public final class RaftNode implements RaftManager<ApiMessageAndVersion>, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RaftNode.class);

    private final Time time = Time.SYSTEM;
    private final PendingRaftRequests<ApiMessage> waiting = new PendingRaftRequests<>();
    private final QuorumConfig quorum;
    private final Metrics metrics;
    private final KafkaScheduler scheduler;
    private final MetadataDirectory directory;
    private final KafkaRaftLog log;
    private final KafkaNetworkChannel channel;
    private final TicklessTimer expirationTimer;
    private final TimingWheelExpirationService expiration;
    private final KafkaRaftClient<ApiMessageAndVersion> client;
    private final KafkaRaftClientDriver<ApiMessageAndVersion> driver;
    private final VoterAddress address;

    /**
     * Opens the metadata log, which recovers it where needed, and builds the client; no thread of Raft runs yet.
     *
     * @param endpoints where other nodes reach this one; empty on a node without the controller role
     * @throws StorageFaultException if the directory or the log cannot be opened
     */
    public RaftNode(
            NodeConfig config,
            NodeIdentity identity,
            Metrics metrics,
            Endpoints endpoints,
            OutgoingSecurity security,
            FaultHandler fatal)
            throws IOException {
        LogContext logContext = new LogContext("[RaftManager id=" + config.nodeId() + "] ");
        String threadPrefix = "kafka-" + config.nodeId() + "-raft";
        this.metrics = metrics;
        quorum = new QuorumConfig(config.values());
        try {
            directory = new MetadataDirectory(config);
        } catch (IOException fault) {
            throw DiskAccess.explain(config.metadataLogDir(), fault);
        }
        scheduler = new KafkaScheduler(1, true, threadPrefix + "-scheduler");
        scheduler.startup();
        log = openLog(config);
        channel = RaftChannel.open(security, metrics, logContext, threadPrefix);
        expirationTimer = new TicklessTimer("raft-expiration-executor");
        expiration = new TimingWheelExpirationService(expirationTimer);
        client = new KafkaRaftClient<>(
                OptionalInt.of(config.nodeId()),
                identity.metadataDirectoryId(),
                MetadataRecordSerde.INSTANCE,
                new BootstrapFallback(channel, this::voters),
                log,
                time,
                expiration,
                logContext,
                config.roles().contains(Role.CONTROLLER),
                identity.clusterId(),
                QuorumConfig.parseBootstrapServers(quorum.bootstrapServers()),
                endpoints,
                Feature.KRAFT_VERSION.supportedVersionRange(),
                quorum);
        driver = new PacedRaftDriver(client, threadPrefix, explaining(fatal), logContext);
        ReplicaKey self = ReplicaKey.of(config.nodeId(), identity.metadataDirectoryId());
        address = new VoterAddress(client, self, channel.listenerName(), endpoints, this::voters);
    }

    private VoterSet voters() {
        return RaftInternals.voters(client);
    }

    /** This node's entry in the voter set. Use it after {@link #start}. */
    public VoterAddress address() {
        return address;
    }

    private KafkaRaftLog openLog(NodeConfig config) {
        Path folder = directory.folder().toPath();
        try {
            MetadataFiles files = new MetadataFiles(folder);
            files.check();
            if (config.roles().contains(Role.CONTROLLER)) {
                files.checkBootstrap();
            }
            return KafkaRaftLog.createLog(
                    Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                    Uuid.METADATA_TOPIC_ID,
                    directory.folder(),
                    time,
                    scheduler,
                    new MetadataLogConfig(config.values()),
                    config.nodeId());
        } catch (IOException | RuntimeException | InternalError fault) {
            Utils.swallow(LOGGER, scheduler::shutdown);
            Utils.closeQuietly(directory, "metadata directory lock");
            throw fault instanceof ConfigException refused ? refused : DiskAccess.explain(folder, fault);
        }
    }

    /** Replaces Raft's general message if the disk has caused the fault. */
    private FaultHandler explaining(FaultHandler fatal) {
        return (message, cause) -> fatal.handleFault(
                Optional.ofNullable(cause)
                        .flatMap(fault -> DiskAccess.diagnose(directory.folder().toPath(), fault))
                        .map(StorageFaultException::getMessage)
                        .orElse(message),
                cause);
    }

    /** Reads the quorum state and starts the threads. From then on Raft handles requests. */
    public void start(ExternalKRaftMetrics external) {
        try {
            client.initialize(
                    QuorumConfig.parseVoterConnections(quorum.voters()),
                    new FileQuorumStateStore(new File(directory.folder(), FileQuorumStateStore.DEFAULT_FILE_NAME)),
                    metrics,
                    external);
        } catch (UncheckedIOException | KafkaStorageException | InternalError fault) {
            throw DiskAccess.explain(directory.folder().toPath(), fault);
        }
        channel.start();
        driver.start();
    }

    @Override
    public CompletionStage<ApiMessage> handleRequest(
            RequestContext context, RequestHeader header, ApiMessage request, long createdTimeMs) {
        return waiting.add(() -> driver.handleRequest(context, header, request, createdTimeMs));
    }

    @Override
    public RaftClient<ApiMessageAndVersion> client() {
        return client;
    }

    @Override
    public RaftLog raftLog() {
        return log;
    }

    @Override
    public RecordSerde<ApiMessageAndVersion> recordSerde() {
        return MetadataRecordSerde.INSTANCE;
    }

    /** Leaves the quorum and closes all resources. A leader first waits up to five seconds for a successor. */
    @Override
    public void close() {
        expirationTimer.wake();
        Utils.swallow(LOGGER, expiration::shutdown);
        Utils.closeQuietly(expirationTimer, "expiration timer");
        Utils.swallow(LOGGER, driver::shutdown);
        waiting.close();
        Utils.swallow(LOGGER, scheduler::shutdown);
        Utils.closeQuietly(channel, "network channel");
        Utils.closeQuietly(log, "metadata log");
        Utils.closeQuietly(directory, "metadata directory lock");
    }
}
