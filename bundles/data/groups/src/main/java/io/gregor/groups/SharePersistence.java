package io.gregor.groups;

import io.gregor.groups.internal.ShareCoordinatorSearch;
import io.gregor.groups.internal.SharePersister;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.services.DeferredRegistration;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.util.timer.Timer;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Runs the {@link Persister}, which reads and writes share partition state through the share coordinators on this or
 * other brokers. Registers it and the {@link Timer} for share groups as services with the property {@code role}.
 * Owned by the component's life cycle.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {})
public final class SharePersistence {
    private final SharePersister persister;
    private final DeferredRegistration<Persister> registration;
    private final DeferredRegistration<Timer> timerRegistration;

    /** Starts the persister's threads. */
    @Activate
    public SharePersistence(
            BundleContext context,
            @Reference NodeConfig config,
            @Reference BrokerClients clients,
            @Reference(target = "(role=broker)") ShareCoordinator coordinator) {
        ShareCoordinatorSearch search =
                new ShareCoordinatorSearch(clients.metadata(), coordinator::partitionFor, clients.listener());
        persister = EngineThread.call(() -> SharePersister.of(config.values(), clients, search));
        registration = new DeferredRegistration<>(context, Role.BROKER, Persister.class, persister.kafka());
        timerRegistration = new DeferredRegistration<>(context, Role.BROKER, Timer.class, persister.timer());
        timerRegistration.publish();
        registration.publish();
    }

    /** Unregisters the services first, so that their users stop before the persister does. */
    @Deactivate
    public void stop() {
        registration.close();
        timerRegistration.close();
        persister.close();
    }
}
