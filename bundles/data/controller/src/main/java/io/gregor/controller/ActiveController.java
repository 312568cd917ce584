package io.gregor.controller;

import io.gregor.api.RequestHandler;
import io.gregor.controller.internal.ControllerDependencies;
import io.gregor.controller.internal.ControllerReadiness;
import io.gregor.controller.internal.RunningController;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.metadata.MetadataHealth;
import io.gregor.internal.metadata.QuorumMember;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.resident.controller.ControllerState;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.shared.services.ServiceRegistrations;
import java.util.List;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.security.CredentialProvider;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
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
 * Runs Kafka's quorum controller, which is active while this node leads the quorum and standby otherwise. Starts it on
 * a separate thread and then registers the Controller service. The controller listeners take requests once all required
 * handlers are registered. Owned by the component runtime.
 *
 * <p>When the node stops, this component leaves the quorum first, as Kafka does, while the handlers can still respond
 * to brokers that this node is no longer the controller. It must therefore be the first component of the bundle to be
 * deactivated. The runtime deactivates components in the order of their names.
 */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = {})
public final class ActiveController {
    private static final Logger LOGGER = LoggerFactory.getLogger(ActiveController.class);
    private static final long START_LIMIT_MS = 30_000;

    private final BundleContext context;
    private final NodeFaults faults;
    private final QuorumMember quorum;
    private final ControllerDependencies dependencies;
    private final Slot<ControllerState> slot;
    private final Thread starter;
    private final ServiceRegistrations services;
    private final ControllerReadiness readiness;
    private volatile List<Endpoint> advertised = List.of();
    private volatile @Nullable RunningController running;

    /** Stores the dependencies; {@link #activate} starts the work. */
    @Activate
    public ActiveController(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference NodeIdentity identity,
            @Reference NodeFaults faults,
            @Reference MetadataHealth health,
            @Reference MetadataFeed feed,
            @Reference ControllerChannels channels,
            @Reference QuorumMember quorum,
            @Reference RaftManager<ApiMessageAndVersion> raft,
            @Reference CredentialProvider credentials,
            @Reference LiveTopicDefaults topicDefaults,
            @Reference PolicyServices policies) {
        this.context = context;
        this.faults = faults;
        this.quorum = quorum;
        slot = handover.slot(ControllerState.class);
        dependencies = new ControllerDependencies(
                config,
                identity,
                health,
                feed,
                channels,
                quorum,
                raft.client(),
                credentials.tokenCache,
                topicDefaults::current,
                policies.policies());
        services = new ServiceRegistrations(context);
        readiness = new ControllerReadiness(context);
        starter = EngineThread.daemon("controller-" + config.nodeId() + "-startup", this::start);
    }

    /** Receives this controller's bound listeners, and registers the latest set with the active controller. */
    @Reference(
            target = "(role=controller)",
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindListeners(BoundListeners bound) {
        advertised = bound.advertised();
        RunningController registering = running;
        if (registering != null) {
            registering.bound(advertised);
        }
    }

    void updatedListeners(BoundListeners bound) {
        bindListeners(bound);
    }

    /** Only logs, because the last ones stay in use. */
    void unbindListeners(BoundListeners bound) {
        LOGGER.debug("controller listeners were unbound: {}", bound.advertised());
    }

    /** Records a controller handler. The last required one makes the role ready. */
    @Reference(
            service = RequestHandler.class,
            target = "(role=controller)",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    void bindHandler(ServiceReference<RequestHandler> handler) {
        readiness.handlerAdded(handler.getProperty("api.key"));
    }

    /** Only logs: dispatch parks the requests of an API while it has no handler. */
    void unbindHandler(ServiceReference<RequestHandler> handler) {
        LOGGER.debug("handler was unregistered: {}", handler);
    }

    /** Starts the thread that starts the controller. */
    @Activate
    void activate() {
        starter.start();
    }

    /** Leaves the quorum if the node is stopping, then shuts the controller down. */
    @Deactivate
    void deactivate() {
        Utils.swallow(LOGGER, () -> starter.join(START_LIMIT_MS));
        if (isNodeStopping()) {
            quorum.leave();
        }
        RunningController stopping = running;
        if (stopping != null) {
            stopping.disconnect();
        }
        readiness.close();
        services.close();
        if (stopping != null) {
            stopping.close();
        }
    }

    private void start() {
        try {
            RunningController started = new RunningController(context, slot, dependencies, advertised);
            running = started;
            started.bound(advertised);
            started.start();
            services.add(Controller.class, started.controller());
        } catch (KafkaException e) {
            LOGGER.debug("controller could not start", e);
            faults.refuseStart(e.getMessage() == null ? e.toString() : e.getMessage());
        } catch (Throwable e) {
            if (!faults.refusesUpdate("controller could not start: " + e)) {
                dependencies.health().fatalController().handleFault("controller could not start", e);
            }
        }
    }

    private boolean isNodeStopping() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).getState() == Bundle.STOPPING;
    }
}
