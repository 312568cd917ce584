package io.gregor.controller;

import io.gregor.controller.internal.Predecessors;
import io.gregor.controller.internal.Predecessors.Applicant;
import io.gregor.internal.broker.BrokerRegistered;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.liveness.Ports;
import io.gregor.shared.liveness.RollCall;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.EarlyFence;
import org.apache.kafka.controller.EarlyFence.Obstacle;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.raft.KRaftConfigs;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the session of a dead broker when its next process registers. Shared: any thread; each inquiry has a thread {@code
 * gregor-succession}, at most one for each registered broker.
 */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = RestartedBrokers.class)
public final class RestartedBrokers {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestartedBrokers.class);

    /** Null while the transport is replaced. */
    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable TransportView transport;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable BrokerRegistered ownBroker;

    private final Controller controller;
    private final NodeConfig config;
    private final LiveConfig live;
    private final Set<Integer> inquiries = ConcurrentHashMap.newKeySet();

    /** The epochs of the dead processes whose successors wait. After an update, their retries fill it again. */
    private final Map<Integer, Long> waiting = new ConcurrentHashMap<>();

    @Activate
    public RestartedBrokers(
            @Reference Controller controller, @Reference NodeConfig config, @Reference LiveConfig live) {
        this.controller = controller;
        this.config = config;
        this.live = live;
    }

    /** Completes with whether the session that holds the applicant's id has been ended. Does not block. */
    CompletableFuture<Boolean> makeWay(Applicant next) {
        int brokerId = next.request().brokerId();
        TransportView view = transport;
        if (view == null
                || !live.current().values().getBoolean(GregorConfigs.EARLY_FENCING_ENABLE_CONFIG)
                || !inquiries.add(brokerId)) {
            return CompletableFuture.completedFuture(false);
        }
        return EarlyFence.registrations(controller)
                .thenApplyAsync(
                        brokers -> inquire(next, brokers, view),
                        work -> EngineThread.daemon("gregor-succession", work).start())
                .whenComplete((isEnded, fault) -> inquiries.remove(brokerId));
    }

    private boolean inquire(Applicant next, Map<Integer, BrokerRegistration> brokers, TransportView view) {
        int brokerId = next.request().brokerId();
        BrokerRegistration registered = brokers.get(brokerId);
        if (registered == null) {
            return false;
        }
        // The applicant gives its request up after one heartbeat interval.
        long endMs = Time.SYSTEM.hiResClockMs() + config.values().brokerHeartbeatIntervalMs() * 3L / 4;
        EarlyFence fence = new EarlyFence(controller, brokerId, registered.epoch());
        Optional<String> evidence = predecessors(brokers, view).evidence(registered, next);
        if (evidence.isEmpty()) {
            waiting.remove(brokerId);
            return false;
        }
        waiting.put(brokerId, registered.epoch());
        Optional<Obstacle> obstacle = new RollCall(
                        config.nodeId(), view::connections, id -> Ports.ofBroker(brokers, id), Time.SYSTEM)
                .attempt(
                        alive -> fence.endSession(alive, Map.copyOf(waiting)),
                        fence::wakeNodes,
                        endMs - Time.SYSTEM.hiResClockMs());
        if (obstacle.isPresent()) {
            LOGGER.info(
                    "broker={} has restarted, but waits for its previous session, because {}",
                    brokerId,
                    obstacle.get().reason());
            return false;
        }
        waiting.remove(brokerId);
        LOGGER.info(
                "broker={} has restarted, and the session of its previous process is ended: epoch={}; {}",
                brokerId,
                registered.epoch(),
                evidence.get());
        return true;
    }

    private Predecessors predecessors(Map<Integer, BrokerRegistration> brokers, TransportView view) {
        return new Predecessors(
                config.nodeId(),
                config.roles().contains(Role.BROKER) && ownBroker == null,
                config.values().getInt(KRaftConfigs.BROKER_SESSION_TIMEOUT_MS_CONFIG),
                brokers.values(),
                view.connections(),
                broker -> Ports.ofBroker(brokers, broker.id()).join());
    }
}
