package io.gregor.groups;

import io.gregor.engine.coordinator.CoordinatorKind;
import io.gregor.engine.coordinator.CoordinatorLedger;
import io.gregor.engine.coordinator.LiveGroupConfigManager;
import io.gregor.groups.internal.Coordinators;
import io.gregor.groups.internal.EarlyOffsetChecks;
import io.gregor.groups.internal.GroupAdmission;
import io.gregor.groups.internal.GroupCoordinatorAdapter;
import io.gregor.groups.internal.LiveAuthorizer;
import io.gregor.groups.internal.OffsetExpiry;
import io.gregor.groups.internal.PartitionMetadataClients;
import io.gregor.groups.internal.PendingCalls;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.handover.Forwarder;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.resident.groups.GroupCoordinatorState;
import io.gregor.internal.resident.groups.GroupCoordinatorState.Parts;
import io.gregor.internal.resident.groups.RunningCoordinator;
import io.gregor.internal.transactions.TransactionVerification;
import io.gregor.shared.coordinator.CoordinatorRoom;
import io.gregor.shared.coordinator.CoordinatorSubscriber;
import io.gregor.shared.metadata.MetadataSubscription;
import io.gregor.shared.services.DeferredRegistration;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.coordinator.group.metrics.GroupCoordinatorMetrics;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.PartitionMetadataClient;
import org.apache.kafka.server.util.timer.Timer;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the group coordinator of this broker. After the first metadata image, it registers the {@link GroupCoordinator},
 * the {@link GroupConfigManager} and the {@link PartitionMetadataClient} as services with the property {@code role}.
 * Owned by the component's life cycle.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {})
public final class GroupCoordination {
    private static final String PART = "group coordinator";

    private final Handover handover;
    private final Slot<GroupCoordinatorState> slot;
    private final RunningCoordinator<GroupCoordinatorService> running;
    private final GroupConfigManager configs;
    private final Parts parts;
    private final CoordinatorLedger ledger;
    private final CoordinatorRoom room;
    private final EarlyOffsetChecks checks;
    private final PendingCalls calls = new PendingCalls();
    private final PartitionMetadataClient endOffsets;
    private final DeferredRegistration<GroupCoordinator> registration;
    private final DeferredRegistration<GroupConfigManager> configsRegistration;
    private final DeferredRegistration<PartitionMetadataClient> endOffsetsRegistration;
    private final MetadataSubscription subscription;

    /** Builds the coordinator. The first metadata image starts it. */
    @Activate
    public GroupCoordination(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference NodeFaults faults,
            @Reference Metrics metrics,
            @Reference MetadataFeed feed,
            @Reference Replicas replicas,
            @Reference LateVerification verification,
            @Reference HeapBudget budget,
            @Reference BrokerClients clients,
            @Reference(target = "(role=broker)") Persister persister,
            @Reference(target = "(role=broker)") Timer timer,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.handover = handover;
        this.slot = handover.slot(GroupCoordinatorState.class);
        Optional<GroupCoordinatorState> left = slot.left();
        Optional<Parts> before = left.map(GroupCoordinatorState::parts);
        GroupCoordinatorConfig live = config.assignors().with(config.now());
        this.configs = left.map(GroupCoordinatorState::configs)
                .orElseGet(() -> new LiveGroupConfigManager(live, config.now()));
        this.endOffsets = EngineThread.call(() -> PartitionMetadataClients.of(clients, timer));
        this.parts = new Parts(
                Forwarder.of(Persister.class, calls.watch(Persister.class, persister), before.map(Parts::persister)),
                Forwarder.of(Authorizer.class, new LiveAuthorizer(authorization), before.map(Parts::authorizer)),
                Forwarder.of(PartitionMetadataClient.class, endOffsets, before.map(Parts::endOffsets)),
                Forwarder.of(TransactionVerification.class, verification, before.map(Parts::verification)));
        Coordinators coordinators = new Coordinators(config.nodeId(), config.now(), metrics, replicas);
        this.ledger =
                left.map(GroupCoordinatorState::ledger).orElseGet(() -> new CoordinatorLedger(CoordinatorKind.GROUPS));
        this.running = left.map(GroupCoordinatorState::running)
                .orElseGet(() -> EngineThread.call(() -> coordinators.groups(live, configs, parts, ledger)));
        GroupCoordinator coordinator = running.coordinator();
        this.room = new CoordinatorRoom(ledger, budget, coordinator::partitionFor, Time.SYSTEM);
        room.measure(metrics, GroupCoordinatorMetrics.METRICS_GROUP);
        this.registration = new DeferredRegistration<>(
                context, Role.BROKER, GroupCoordinator.class, GroupAdmission.before(coordinator, room));
        this.configsRegistration = new DeferredRegistration<>(context, Role.BROKER, GroupConfigManager.class, configs);
        this.endOffsetsRegistration =
                new DeferredRegistration<>(context, Role.BROKER, PartitionMetadataClient.class, endOffsets);
        CoordinatorSubscriber subscriber = new CoordinatorSubscriber(
                config.nodeId(),
                Topic.GROUP_METADATA_TOPIC_NAME,
                config.values().getInt(GroupCoordinatorConfig.OFFSETS_TOPIC_PARTITIONS_CONFIG),
                running.loader().before(new GroupCoordinatorAdapter(coordinator)),
                feed.publishingFaults());
        this.subscription = new MetadataSubscription(feed, faults, PART, subscriber);
        running.writer().attach(replicas);
        subscription.start(left.map(GroupCoordinatorState::image), this::registerServices);
        this.checks = new EarlyOffsetChecks(
                live::offsetsRetentionMs,
                live::offsetsRetentionCheckIntervalMs,
                () -> budget.warning(HeapShare.GROUPS).isPresent(),
                new OffsetExpiry(running.coordinator(), live)::run);
        checks.start(timer);
        slot.taken();
    }

    private void registerServices() {
        configsRegistration.publish();
        endOffsetsRegistration.publish();
        registration.publish();
    }

    /**
     * Unsubscribes from metadata first, because a stopped coordinator rejects updates. The coordinator closes the group
     * config manager itself.
     */
    @Deactivate
    public void stop() {
        checks.close();
        registration.close();
        endOffsetsRegistration.close();
        configsRegistration.close();
        subscription.close();
        Coordinators.leave(
                handover,
                slot,
                subscription.applied().map(image -> new GroupCoordinatorState(running, configs, parts, ledger, image)),
                running.writer(),
                running.coordinator()::shutdown);
        room.close();
        calls.close();
        Utils.closeQuietly(endOffsets, "partition metadata client");
    }
}
