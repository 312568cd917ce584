package io.gregor.replication;

import io.gregor.internal.broker.BrokerRegistered;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.quota.ReplicationQuotas;
import io.gregor.internal.replication.LogDirMoves;
import io.gregor.internal.replication.LogVerifier;
import io.gregor.internal.replication.LostRecords;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.internal.resident.replication.ReplicasState;
import io.gregor.internal.storage.LogDirectories;
import io.gregor.internal.storage.Logs;
import io.gregor.internal.storage.RemoteLogs;
import io.gregor.replication.internal.Healing;
import io.gregor.replication.internal.ReplicaManager;
import io.gregor.replication.internal.ReplicasSubscriber;
import io.gregor.replication.internal.fetcher.RemoteLeaderEndPoint;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.request.FetchSessions;
import io.gregor.replication.internal.status.ClusterReplicas;
import io.gregor.replication.internal.status.LossProblems;
import io.gregor.replication.internal.status.ReplicaProblems;
import io.gregor.shared.metadata.MetadataSubscription;
import io.gregor.shared.services.DeferredRegistration;
import io.gregor.shared.services.ServiceRegistrations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.KRaftMetadataCache;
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

/**
 * The component that runs the {@link ReplicaManager}. Subscribes to metadata on activation, and registers
 * {@link Replicas}, {@link LogDirMoves}, {@link LostRecords} and {@link ReplicationView} once the first image is applied. Owned by DS.
 */
@Component(configurationPid = Configurations.BROKER, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class BrokerReplicas {
    private final Handover handover;
    private final Slot<ReplicasState> slot;
    private final ReplicaManager replicas;
    private final DeferredRegistration<Replicas> registration;
    private final DeferredRegistration<LogDirMoves> movesRegistration;
    private final DeferredRegistration<ReplicationView> viewRegistration;
    private final DeferredRegistration<LostRecords> lossRegistration;
    private final ServiceRegistrations services;
    private final MetadataSubscription subscription;
    private final Healing healing;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile @Nullable Peers peers;

    @Reference(
            target = "(role=broker)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ReplicationQuotas quotas;

    /**
     * Subscribes to metadata. The first image creates the partitions. It must follow {@code registered}, so that
     * neither a partition nor a coordinator resumes a leader epoch of the previous process.
     */
    @Activate
    public BrokerReplicas(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig node,
            @Reference NodeFaults faults,
            @Reference BrokerRegistered registered,
            @Reference Logs logs,
            @Reference(
                            name = "remoteLogs",
                            cardinality = ReferenceCardinality.OPTIONAL,
                            policyOption = ReferencePolicyOption.RELUCTANT)
                    @Nullable
                    RemoteLogs remote,
            @Reference LogDirectories directories,
            @Reference MetadataFeed feed,
            @Reference ControllerChannels channels,
            @Reference SelectorServices selectors,
            @Reference BrokerClients clients,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata) {
        this.handover = handover;
        this.slot = handover.slot(ReplicasState.class);
        this.replicas = EngineThread.call(() -> new ReplicaManager(
                node,
                logs,
                remote,
                directories::brokerEpoch,
                metadata,
                channels,
                (leader, fetcherId) -> new RemoteLeaderEndPoint(node, metadata, clients, leader, fetcherId),
                () -> quotas,
                selectors::current,
                slot.left()
                        .map(ReplicasState::sessions)
                        .orElseGet(() -> FetchSessions.create(node.values(), Time.SYSTEM)),
                Time.SYSTEM));
        this.registration = new DeferredRegistration<>(context, Role.BROKER, Replicas.class, replicas);
        ReplicaProblems problems = new ReplicaProblems(node.nodeId(), () -> peers);
        problems.add(new LossProblems(logs.incomplete(), replicas.lostRecords()));
        this.healing = new Healing(replicas, logs, metadata::currentImage, clients, problems);
        ClusterReplicas view = new ClusterReplicas(node, clients, replicas.partitions(), replicas.fetchers(), problems);
        this.viewRegistration = new DeferredRegistration<>(context, Role.BROKER, ReplicationView.class, view);
        this.subscription =
                new MetadataSubscription(feed, faults, "replication", new ReplicasSubscriber(replicas, view));
        this.movesRegistration = new DeferredRegistration<>(context, Role.BROKER, LogDirMoves.class, replicas.moves());
        this.lossRegistration =
                new DeferredRegistration<>(context, Role.BROKER, LostRecords.class, replicas.lostRecords());
        this.services = new ServiceRegistrations(context, Role.BROKER);
        services.add(NodeReconfigurable.class, new FollowerSettings(replicas));
        services.add(PeerOperation.class, problems, Map.of(PeerOperation.NAME, ReplicaProblems.OPERATION));
        services.add(LogVerifier.class, healing);
        slot.left().ifPresent(replicas::inherit);
        subscription.start(slot.left().map(ReplicasState::image), () -> {
            registration.publish();
            movesRegistration.publish();
            lossRegistration.publish();
            viewRegistration.publish();
            healing.start();
        });
        slot.taken();
    }

    /** Unregisters the services, then stops the purgatories and checkpoints the high watermarks. */
    @Deactivate
    public void close() {
        services.close();
        viewRegistration.close();
        lossRegistration.close();
        movesRegistration.close();
        registration.close();
        subscription.close();
        healing.close();
        EngineThread.run(() -> replicas.close(handover.isNodeRunning()));
        Optional<MetadataImage> applied = subscription.applied();
        if (applied.isPresent() && handover.isNodeRunning()) {
            List<ReplicasState.Partition> partitions = replicas.partitions().all().stream()
                    .map(Partition::handOver)
                    .toList();
            slot.leave(
                    new ReplicasState(partitions, replicas.fetchSessions(), applied.get()),
                    FetchSessions::removeMetrics);
        } else {
            FetchSessions.removeMetrics();
        }
    }
}
