package io.gregor.storage;

import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.storage.LogsState;
import io.gregor.internal.storage.LogDirectories;
import io.gregor.internal.storage.Logs;
import io.gregor.shared.metadata.MetadataSubscription;
import io.gregor.shared.services.DeferredRegistration;
import io.gregor.shared.services.ServiceRegistrations;
import io.gregor.storage.internal.LogStore;
import io.gregor.storage.internal.LogsSubscriber;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the broker's logs. On activation it locks the directories and registers {@link LogDirectories}. With the first
 * metadata image it loads the logs and registers {@link Logs}. On deactivation it closes them cleanly, or leaves them open for its successor. Log settings can
 * be changed from activation on. Owned by the component runtime.
 */
@Component(configurationPid = Configurations.BROKER, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class BrokerLogs {
    private static final String PART = "storage";

    private final Slot<LogsState> slot;
    private final ServiceRegistrations services;
    private @Nullable LogStore logs;
    private @Nullable MetadataSubscription subscription;
    private @Nullable DeferredRegistration<Logs> registration;

    /** Locks the directories and subscribes to the metadata. The metadata loader thread loads the logs later. */
    @Activate
    public BrokerLogs(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig node,
            @Reference NodeIdentity identity,
            @Reference NodeFaults faults,
            @Reference MetadataFeed feed,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata) {
        this.slot = handover.slot(LogsState.class);
        this.services = new ServiceRegistrations(context, Role.BROKER);
        LogStore store = EngineThread.call(() -> open(node, identity, faults, metadata));
        if (store != null) {
            logs = store;
            services.add(LogDirectories.class, store);
            services.add(NodeReconfigurable.class, store.liveSettings());
            DeferredRegistration<Logs> loaded = new DeferredRegistration<>(context, Role.BROKER, Logs.class, store);
            registration = loaded;
            subscription =
                    new MetadataSubscription(feed, faults, PART, new LogsSubscriber(store, feed.publishingFaults()));
            subscription.start(slot.left().map(LogsState::image), loaded::publish);
            slot.taken();
        }
    }

    private @Nullable LogStore open(
            NodeConfig node, NodeIdentity identity, NodeFaults faults, KRaftMetadataCache metadata) {
        Consumer<String> onAllFailed = last -> faults.fatal(PART)
                .handleFault("shutdown broker because all log dirs have failed, the last one: " + last);
        LogsState left = slot.left().orElse(null);
        try {
            return left == null
                    ? new LogStore(node, identity, metadata, Time.SYSTEM, onAllFailed)
                    : new LogStore(left, identity, onAllFailed);
        } catch (IOException | KafkaException e) {
            faults.refuseStart("log.dirs=" + node.logDirs() + " cannot be used: " + e.getMessage());
            return null;
        }
    }

    /** Unregisters the services, then closes the logs. */
    @Deactivate
    public void close() {
        if (registration != null) {
            registration.close();
        }
        if (subscription != null) {
            subscription.close();
        }
        services.close();
        LogStore store = logs;
        if (store != null && subscription != null) {
            Runnable close = () -> EngineThread.run(store::close);
            subscription.applied().ifPresentOrElse(image -> slot.leave(store.leave(image), close), close);
        }
    }
}
