package io.gregor.metadata;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.QuorumMember;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.internal.resident.metadata.RaftState;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.metadata.internal.OutgoingSecurity;
import io.gregor.metadata.internal.OutgoingSettings;
import io.gregor.metadata.internal.QuorumEndpoints;
import io.gregor.metadata.internal.RaftNode;
import io.gregor.metadata.internal.VoterAddress;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.services.ServiceRegistrations;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.ListenerInfo;
import org.apache.kafka.raft.RaftManager;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Raft on a separate thread, then registers the services RaftManager, QuorumMember and the OutgoingSecurity
 * of connections to controllers. Shared: any thread; guarded by itself.
 */
@Component(
        configurationPid = Configurations.METADATA,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {})
public final class RaftMember implements QuorumMember {
    private static final Logger LOGGER = LoggerFactory.getLogger(RaftMember.class);
    private static final long START_LIMIT_MS = 30_000;

    private final NodeConfig config;
    private final NodeIdentity identity;
    private final NodeFaults faults;
    private final Metrics metrics;
    private final CountedHealth health;
    private final ServiceRegistrations services;
    private final OutgoingSecurity security;
    private final Thread starter;
    private final Handover handover;
    private final Slot<RaftState> slot;
    private final QuorumEndpoints endpoints;
    private volatile PluginClasses classes = Utils.class::getClassLoader;
    private volatile Collection<Endpoint> listeners = List.of();
    private volatile @Nullable VoterAddress address;
    private volatile @Nullable RaftNode raft;
    private volatile Supplier<NodeConfig> current;

    /** Stores the dependencies; {@link #activate} starts the work. */
    @Activate
    public RaftMember(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference NodeIdentity identity,
            @Reference NodeFaults faults,
            @Reference Metrics metrics,
            @Reference CountedHealth health) {
        this.handover = handover;
        this.slot = handover.slot(RaftState.class);
        this.config = config;
        this.identity = identity;
        this.faults = faults;
        this.metrics = metrics;
        this.health = health;
        current = () -> config;
        endpoints = new QuorumEndpoints(slot.left());
        security = OutgoingSecurity.inheriting(
                slot.left().map(RaftState::config), config, OutgoingSettings::toControllers, () -> classes.loader());
        services = new ServiceRegistrations(context);
        starter = EngineThread.daemon(
                "kafka-" + config.nodeId() + "-raft-startup", () -> EngineThread.run(classes.loader(), this::start));
    }

    /**
     * This service is registered before NodeConfig, so it is bound before its first use. It is kept after unbinding,
     * because the classes that it has found stay usable.
     */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindClasses(PluginClasses service) {
        classes = service;
    }

    void unbindClasses(PluginClasses removed) {}

    /** The dynamic values come from the metadata log, and so later than Raft. They are kept after unbinding. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    void bindLiveConfig(LiveConfig live) {
        current = live::current;
    }

    void unbindLiveConfig(LiveConfig removed) {
        NodeConfig last = current.get();
        current = () -> last;
    }

    /** Receives the controller's bound ports. On a controller, the configuration makes this reference mandatory. */
    @Reference(
            name = "controllerListeners",
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    void bindControllerListeners(BoundListeners bound) {
        try {
            listeners = ListenerInfo.create(bound.advertised())
                    .withWildcardHostnamesResolved()
                    .listeners()
                    .values();
            setEndpoints(listeners);
        } catch (UnknownHostException e) {
            faults.giveUpStart(e.toString());
        }
    }

    void updatedControllerListeners(BoundListeners bound) {
        bindControllerListeners(bound);
    }

    /** Keeps the unbound listeners until others replace them. */
    void unbindControllerListeners(BoundListeners bound) {
        LOGGER.debug("controller listeners were unbound: {}", bound.advertised());
    }

    /** Starts the thread that starts Raft. */
    @Activate
    void activate() {
        starter.start();
    }

    /** Unregisters the services. Leaves the quorum if the node stops, unless it has already left. */
    @Deactivate
    void deactivate() {
        Utils.swallow(LOGGER, () -> starter.join(START_LIMIT_MS));
        RaftNode running = raft;
        if (running != null && handover.isNodeRunning()) {
            services.close();
            slot.leave(running.state(), running::close);
        } else {
            leave();
            services.close();
            security.close();
        }
    }

    @Override
    public synchronized void leave() {
        RaftNode running = raft;
        raft = null;
        if (running != null) {
            running.close();
        }
    }

    private void start() {
        try {
            Optional<RaftState> left = slot.left();
            RaftNode node = new RaftNode(config, identity, metrics, endpoints, security, left);
            raft = node;
            node.reportTo(faults.fatal("raft manager"), health::ignoredStaticVoters);
            node.electEarlyWhile(() -> current.get().values().getBoolean(GregorConfigs.EARLY_FENCING_ENABLE_CONFIG));
            if (left.isEmpty()) {
                node.start();
            }
            slot.taken();
            if (config.roles().contains(Role.CONTROLLER)) {
                address = node.address();
                node.address().changed();
                services.add(NodeReconfigurable.class, node.address());
            }
            services.add(OutgoingSecurity.class, security);
            services.add(RaftManager.class, node);
            services.add(QuorumMember.class, this);
        } catch (KafkaException e) {
            LOGGER.debug("raft could not start", e);
            faults.refuseStart(e.getMessage() == null ? e.toString() : e.getMessage());
        } catch (Throwable e) {
            if (!faults.refusesUpdate("raft could not start: " + e)) {
                faults.fatal("raft manager")
                        .handleFault("raft could not start: metadataLogDir=" + config.metadataLogDir(), e);
            }
        }
    }

    @Override
    public CompletableFuture<Void> advertise(Collection<Endpoint> advertised, long timeoutMs) {
        VoterAddress own = Objects.requireNonNull(address, "only a controller has an address in the quorum");
        setEndpoints(advertised);
        return own.recorded(timeoutMs).whenComplete((recorded, fault) -> {
            if (fault != null) {
                setEndpoints(listeners);
            }
        });
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.ofNullable(raft).flatMap(RaftNode::obstacle);
    }

    @Override
    public Optional<String> otherQuorum() {
        return Optional.ofNullable(raft).flatMap(RaftNode::otherQuorum);
    }

    @Override
    public Optional<String> missingVote() {
        return Optional.ofNullable(raft).flatMap(RaftNode::missingVote);
    }

    private void setEndpoints(Collection<Endpoint> advertised) {
        endpoints.set(advertised);
        VoterAddress own = address;
        if (own != null) {
            own.changed();
        }
    }
}
