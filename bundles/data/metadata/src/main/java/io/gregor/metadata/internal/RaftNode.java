package io.gregor.metadata.internal;

import io.gregor.engine.timer.TicklessTimer;
import io.gregor.internal.handover.Forwarder;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.metadata.RaftDriver;
import io.gregor.internal.resident.metadata.RaftState;
import io.gregor.internal.storage.StorageFaultException;
import io.gregor.metadata.internal.mistake.Member;
import io.gregor.metadata.internal.mistake.OwnVote;
import io.gregor.metadata.internal.mistake.RivalLeader;
import io.gregor.metadata.internal.mistake.WrongServers;
import io.gregor.metadata.internal.role.EarlyElection;
import io.gregor.metadata.internal.role.RaftInternals;
import io.gregor.metadata.internal.role.RaftPacing;
import io.gregor.shared.disk.DiskAccess;
import io.gregor.shared.listener.AcceptedProtocols;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ExternalKRaftMetrics;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.TimingWheelExpirationService;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.apache.kafka.server.util.FileLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kafka's Raft client over the metadata log of this node, with its network and its threads. Shared: any thread. */
public final class RaftNode implements RaftManager<ApiMessageAndVersion>, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RaftNode.class);

    private final PendingRaftRequests<ApiMessage> waiting = new PendingRaftRequests<>();
    private final NodeConfig config;
    private final Metrics metrics;
    private final OutgoingSecurity security;
    private final LogContext logContext;
    private final String threadPrefix;
    private final RaftState state;
    private final KafkaRaftClient<ApiMessageAndVersion> client;
    private final VoterAddress address;
    private final OwnQuorum quorum;
    private final RecoveryGuard recoveries;
    private final ServerCheck.Self member;
    private final RivalSearch rivals;
    private final CommittedOffset committed;
    private final EarlyElection election;
    private volatile BooleanSupplier electsEarly = () -> false;

    /**
     * Takes the Raft client that a predecessor has left. Otherwise opens the metadata log, which recovers it where needed,
     * and builds the client; {@link #start} must follow then.
     *
     * @param endpoints where other nodes reach this one; empty on a node without the controller role
     * @throws StorageFaultException if the directory or the log cannot be opened
     */
    public RaftNode(
            NodeConfig config,
            NodeIdentity identity,
            Metrics metrics,
            QuorumEndpoints endpoints,
            OutgoingSecurity security,
            Optional<RaftState> left) {
        this.config = config;
        this.metrics = metrics;
        this.security = security;
        this.logContext = new LogContext("[RaftManager id=" + config.nodeId() + "] ");
        this.threadPrefix = "kafka-" + config.nodeId() + "-raft";
        quorum = new OwnQuorum(config, identity, this::voters, new OwnQuorum.Reports(LOGGER::error, this::end));
        Member own = new Member(config, identity, this::voters, LOGGER::error, this::end);
        member = new ServerCheck.Self(
                config.nodeId(),
                identity.clusterId(),
                this::epoch,
                new WrongServers(own, this::hasMetadata, left.isEmpty()),
                new OwnVote(own));
        state = left.orElseGet(() -> build(identity, endpoints));
        client = state.driver().client();
        recoveries = new RecoveryGuard(config.nodeId(), state.log().log(), client::leaderAndEpoch, quorum);
        Forwarder<NetworkChannel> network = state.relays().network();
        if (left.isPresent()) {
            Utils.closeQuietly(network.target(), "network channel"); // first, because both have the same metrics
            network.to(openNetwork(state.log().log()));
        }
        rivals = ((RaftNetwork) network.target()).rivals();
        election = new EarlyElection(
                config.nodeId(), () -> voters().voterIds(), ((RaftNetwork) network.target()).leaders());
        committed = new CommittedOffset(state.log().log(), state.log().folder());
        RaftPacing pacing = new RaftPacing(client);
        state.relays().afterPoll().to(() -> afterPoll(pacing));
        ReplicaKey self = ReplicaKey.of(config.nodeId(), identity.metadataDirectoryId());
        address = new VoterAddress(client, self, network.target().listenerName(), endpoints.view(), this::voters);
    }

    private RaftState build(NodeIdentity identity, QuorumEndpoints endpoints) {
        RaftState.Log log = MetadataLogOpener.open(config, threadPrefix);
        RaftState.Relays relays = new RaftState.Relays(
                Forwarder.of(NetworkChannel.class, openNetwork(log.log())),
                endpoints.addresses(),
                Forwarder.of(FaultHandler.class, FaultHandlerException::new),
                Forwarder.of(Runnable.class, () -> {}),
                Forwarder.of(ExternalKRaftMetrics.class, ignored -> {}));
        TicklessTimer timer = new TicklessTimer("raft-expiration-executor");
        TimingWheelExpirationService expiration = new TimingWheelExpirationService(timer);
        QuorumConfig settings = new QuorumConfig(config.values());
        KafkaRaftClient<ApiMessageAndVersion> made = new KafkaRaftClient<>(
                OptionalInt.of(config.nodeId()),
                identity.metadataDirectoryId(),
                MetadataRecordSerde.INSTANCE,
                relays.network().proxy(),
                log.log(),
                Time.SYSTEM,
                expiration,
                logContext,
                config.roles().contains(Role.CONTROLLER),
                identity.clusterId(),
                QuorumConfig.parseBootstrapServers(settings.bootstrapServers()),
                endpoints.view(),
                Feature.KRAFT_VERSION.supportedVersionRange(),
                settings);
        RaftDriver driver = new RaftDriver(made, threadPrefix, relays, logContext);
        return new RaftState(driver, log, new RaftState.Expiration(expiration, timer), relays, config);
    }

    private RaftNetwork openNetwork(RaftLog log) {
        return new RaftNetwork(
                RaftChannel.open(security, metrics, logContext, threadPrefix),
                log,
                quorum,
                member,
                security,
                this::namesRival);
    }

    private boolean namesRival(ApiMessage message) {
        Optional<RivalLeader> rival = RivalLeader.in(message, client.leaderAndEpoch());
        rival.ifPresent(quorum::metRival);
        return rival.isPresent();
    }

    private void afterPoll(RaftPacing pacing) {
        long nowMs = Time.SYSTEM.hiResClockMs();
        committed.maybeWrite(nowMs);
        QuorumState role = RaftInternals.quorum(client);
        if (role.isLeader()) {
            rivals.maybeAsk(role.epoch(), nowMs);
        } else if (role.isFollower() && role.isVoter() && electsEarly.getAsBoolean()) {
            election.advance(role.followerStateOrThrow(), Time.SYSTEM.milliseconds());
        }
        pacing.run();
    }

    private void end(String reason) {
        var _ = state.relays().fatal().target().handleFault(reason);
    }

    private VoterSet voters() {
        return RaftInternals.voters(client);
    }

    private int epoch() {
        return client.leaderAndEpoch().epoch();
    }

    private boolean hasMetadata() {
        return raftLog().endOffset().offset() > 0;
    }

    /** A mistake that may keep this node from its quorum. */
    public Optional<String> obstacle() {
        boolean hasTls = AcceptedProtocols.hasTls(security.settings().protocol());
        return member.servers()
                .obstacle()
                .or(() -> hasTls ? Optional.empty() : member.servers().tlsOnly());
    }

    /** Another quorum of this cluster that this node has met lately. */
    public Optional<String> otherQuorum() {
        return quorum.other();
    }

    /** Why this controller does not vote. */
    public Optional<String> missingVote() {
        return member.vote().missing();
    }

    /** This node's entry in the voter set. Use it after {@link #start}. */
    public VoterAddress address() {
        return address;
    }

    /** Turns the {@link EarlyElection} on, for as long as the condition holds. The Raft thread asks it after each poll. */
    public void electEarlyWhile(BooleanSupplier condition) {
        electsEarly = condition;
    }

    /** Sets where Raft reports to. Its general message is replaced if the disk has caused a fault. */
    public void reportTo(FaultHandler fatal, ExternalKRaftMetrics external) {
        state.relays().metrics().to(external);
        state.relays()
                .fatal()
                .to((message, cause) -> fatal.handleFault(
                        Optional.ofNullable(cause)
                                .flatMap(
                                        fault -> DiskAccess.diagnose(state.log().folder(), fault))
                                .map(StorageFaultException::getMessage)
                                .orElse(message),
                        cause));
    }

    /**
     * Reads the quorum state and starts the thread. From then on Raft handles requests.
     *
     * @throws StorageFaultException if the disk fails, or if this node would found a quorum beside another one
     */
    public void start() {
        Path folder = state.log().folder();
        try {
            client.initialize(
                    QuorumConfig.parseVoterConnections(new QuorumConfig(config.values()).voters()),
                    new FileQuorumStateStore(folder.resolve(FileQuorumStateStore.DEFAULT_FILE_NAME)
                            .toFile()),
                    metrics,
                    state.relays().metrics().proxy());
        } catch (UncheckedIOException | KafkaStorageException | InternalError fault) {
            throw DiskAccess.explain(folder, fault);
        }
        if (!hasMetadata() && quorum.isOnlyVoter()) {
            rivals.requireNone(config.metadataLogDir());
        }
        member.servers().checkInitialVoters();
        state.driver().start();
    }

    /** What a successor needs. */
    public RaftState state() {
        return new RaftState(
                state.driver(),
                state.log(),
                state.expiration(),
                state.relays(),
                security.settings().config());
    }

    @Override
    public CompletionStage<ApiMessage> handleRequest(
            RequestContext context, RequestHeader header, ApiMessage request, long createdTimeMs) {
        if (!quorum.admits(request) || !recoveries.admits(request) || namesRival(request)) {
            return CompletableFuture.completedFuture(
                    RaftUtil.errorResponse(header.apiKey(), Errors.BROKER_NOT_AVAILABLE));
        }
        return waiting.add(() -> state.driver().handleRequest(context, header, request, createdTimeMs));
    }

    @Override
    public RaftClient<ApiMessageAndVersion> client() {
        return client;
    }

    @Override
    public RaftLog raftLog() {
        return state.log().log();
    }

    @Override
    public RecordSerde<ApiMessageAndVersion> recordSerde() {
        return MetadataRecordSerde.INSTANCE;
    }

    /** Leaves the quorum and closes all resources. A leader first waits up to five seconds for a successor. */
    @Override
    public void close() {
        TicklessTimer timer = state.expiration().timer();
        timer.wake();
        Utils.swallow(LOGGER, state.expiration().service()::shutdown);
        Utils.closeQuietly(timer, "expiration timer");
        Utils.swallow(LOGGER, state.driver()::shutdown);
        waiting.close();
        committed.write();
        Utils.swallow(LOGGER, state.log().scheduler()::shutdown);
        Utils.closeQuietly(state.relays().network().target(), "network channel");
        Utils.closeQuietly(state.log().log(), "metadata log");
        FileLock lock = state.log().lock();
        if (lock != null) {
            Utils.closeQuietly(lock::destroy, "metadata directory lock");
        }
    }
}
