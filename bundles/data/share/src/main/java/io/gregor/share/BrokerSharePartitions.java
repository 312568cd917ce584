package io.gregor.share;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.LastingServices;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.resident.share.ShareState;
import io.gregor.internal.share.SharePartitions;
import io.gregor.share.internal.ShareParts;
import io.gregor.shared.metadata.MetadataSubscription;
import io.gregor.shared.services.DeferredRegistration;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupConfigManager;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.network.ConnectionDisconnectListener;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.timer.Timer;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * The component that registers {@link SharePartitions} and the listener that closes share sessions on disconnect. Leaves
 * the sessions, that listener and the records in flight to its successor. Owned by DS.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {})
public final class BrokerSharePartitions {
    private final Handover handover;
    private final Slot<ShareState> slot;
    private final ShareParts parts;
    private final DeferredRegistration<SharePartitions> registration;
    private final LastingServices lasting;
    private final MetadataSubscription subscription;

    /** Builds the parts. {@link SharePartitions} is registered after the first metadata image. */
    @Activate
    public BrokerSharePartitions(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig node,
            @Reference NodeFaults faults,
            @Reference MetadataFeed feed,
            @Reference(target = "(role=broker)") Replicas replicas,
            @Reference(target = "(role=broker)") Persister persister,
            @Reference(target = "(role=broker)") GroupConfigManager groups,
            @Reference(target = "(role=broker)") Timer timer,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata,
            @Reference BrokerClients clients) {
        this.handover = handover;
        this.slot = handover.slot(ShareState.class);
        ShareParts.Services services =
                new ShareParts.Services(handover, node, replicas, persister, groups, metadata, clients, timer);
        Optional<ShareState> left = slot.left();
        this.parts = EngineThread.call(() -> new ShareParts(services, Time.SYSTEM, left));
        this.registration = new DeferredRegistration<>(context, Role.BROKER, SharePartitions.class, parts.partitions());
        this.lasting = handover.services("share");
        this.subscription = new MetadataSubscription(feed, faults, "share partitions", parts.subscriber());
        if (left.isEmpty()) {
            // It stays registered, so that a session ends with its connection while it has no owner.
            lasting.register(
                    ConnectionDisconnectListener.class,
                    parts.disconnections(),
                    Map.of(Role.PROPERTY, Role.BROKER.property()));
        }
        subscription.start(registration::publish);
        slot.taken();
    }

    /** Unregisters the services, then closes the share partitions and their purgatory. */
    @Deactivate
    public void close() {
        registration.close();
        subscription.close();
        if (handover.isNodeRunning()) {
            slot.leave(EngineThread.call(parts::handOver), lasting::close);
        } else {
            lasting.close();
        }
        EngineThread.run(parts::close);
    }
}
