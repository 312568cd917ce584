package io.gregor.groups;

import io.gregor.groups.internal.Coordinators;
import io.gregor.groups.internal.Coordinators.GroupParts;
import io.gregor.groups.internal.LiveAuthorizer;
import io.gregor.groups.internal.PartitionMetadataClients;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.CoordinatorSubscriber;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.metadata.MetadataSubscription;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.DeferredRegistration;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.replication.Replicas;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.server.config.ServerConfigs;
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

    private final GroupCoordinator coordinator;
    private final PartitionMetadataClient endOffsets;
    private final DeferredRegistration<GroupCoordinator> registration;
    private final DeferredRegistration<GroupConfigManager> configsRegistration;
    private final DeferredRegistration<PartitionMetadataClient> endOffsetsRegistration;
    private final MetadataSubscription subscription;

    /** Builds the coordinator. The first metadata image starts it. */
    @Activate
    public GroupCoordination(
            BundleContext context,
            @Reference NodeConfig config,
            @Reference NodeFaults faults,
            @Reference Metrics metrics,
            @Reference MetadataFeed feed,
            @Reference Replicas replicas,
            @Reference LiveGroupSettings settings,
            @Reference LateVerification verification,
            @Reference BrokerClients clients,
            @Reference(target = "(role=broker)") Persister persister,
            @Reference(target = "(role=broker)") Timer timer,
            @Reference(target = "(role=broker)") Authorization authorization) {
        GroupConfigManager configs = new GroupConfigManager(
                new GroupCoordinatorConfig(settings.values()), new ShareGroupConfig(config.values()));
        this.endOffsets = EngineThread.call(() -> PartitionMetadataClients.of(clients, timer));
        GroupParts parts = new GroupParts(
                configs,
                persister,
                Plugin.wrapInstance(
                        new LiveAuthorizer(authorization), metrics, ServerConfigs.AUTHORIZER_CLASS_NAME_CONFIG),
                endOffsets,
                verification);
        Coordinators coordinators = new Coordinators(config.nodeId(), settings.values(), metrics, replicas);
        var built = EngineThread.call(() -> coordinators.groups(parts));
        this.coordinator = built.coordinator();
        this.registration = new DeferredRegistration<>(context, Role.BROKER, GroupCoordinator.class, coordinator);
        this.configsRegistration = new DeferredRegistration<>(context, Role.BROKER, GroupConfigManager.class, configs);
        this.endOffsetsRegistration =
                new DeferredRegistration<>(context, Role.BROKER, PartitionMetadataClient.class, endOffsets);
        CoordinatorSubscriber subscriber = new CoordinatorSubscriber(
                config.nodeId(),
                Topic.GROUP_METADATA_TOPIC_NAME,
                config.values().getInt(GroupCoordinatorConfig.OFFSETS_TOPIC_PARTITIONS_CONFIG),
                built.adapter(),
                feed.publishingFaults());
        this.subscription = new MetadataSubscription(feed, faults, PART, subscriber);
        subscription.start(this::registerServices);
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
        registration.close();
        endOffsetsRegistration.close();
        configsRegistration.close();
        subscription.close();
        coordinator.shutdown();
        Utils.closeQuietly(endOffsets, "partition metadata client");
    }
}
