package io.gregor.services;

import io.gregor.api.events.NodeEventListener;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import io.gregor.services.events.EventListeners;
import io.gregor.services.events.JournalPositions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Connects the plugins' {@link NodeEventListener} services to the journal and to their queues. Shared: any thread. */
@Component(
        immediate = true,
        service = {})
public final class PluginEvents implements BundleUse {
    private static final Duration LAST_CALL_LIMIT = Duration.ofSeconds(10);

    private final EventListeners listeners;
    private @Nullable ServiceRegistration<BundleUse> registration;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LiveConfig live;

    /** Called by Declarative Services. */
    @Activate
    public PluginEvents(@Reference Handover handover, @Reference NodeConfig config) {
        listeners = new EventListeners(
                handover.events(),
                config.nodeId(),
                this::journal,
                new JournalPositions(config.home()),
                LAST_CALL_LIMIT);
    }

    /** The deployer passes the serving states during the registration, so no staged version gets events. */
    @Activate
    void start(BundleContext context) {
        registration = context.registerService(BundleUse.class, this, null);
        listeners.start();
    }

    @Deactivate
    void stop() {
        listeners.stop();
        if (registration != null) {
            registration.unregister();
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindListener(NodeEventListener listener, ServiceReference<NodeEventListener> reference) {
        Bundle plugin = reference.getBundle();
        if (plugin != null) {
            Object component = Objects.requireNonNullElse(
                    reference.getProperty("component.name"), listener.getClass().getName());
            listeners.add(id(reference), plugin.getSymbolicName() + "-" + component, plugin.getBundleId(), listener);
        }
    }

    void unbindListener(ServiceReference<NodeEventListener> reference) {
        listeners.remove(id(reference));
    }

    private static long id(ServiceReference<?> reference) {
        return (Long) reference.getProperty(Constants.SERVICE_ID);
    }

    private List<JournalEntry> journal() {
        LiveConfig present = live;
        return present == null ? List.of() : present.journal();
    }

    @Override
    public long inUse(long bundleId) {
        return listeners.inUse(bundleId);
    }

    @Override
    public void servingStates(Map<Long, ServingState> states) {
        listeners.servingStates(states);
    }
}
