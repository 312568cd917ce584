package io.gregor.cluster;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.login.Login;
import io.gregor.internal.metadata.ControllerConnections;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.fault.Guarded;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.peer.SelectorLink;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.network.SocketServerConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs in at each controller whenever this node has new credentials. Its open connections still have the old ones, so a
 * controller could not tell otherwise whether a change locks the node out. Owned by its thread, which exists only if the
 * controller listener is secured.
 */
@Component(service = NodeReconfigurable.class, immediate = true)
public final class ControllerGreetings implements NodeReconfigurable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ControllerGreetings.class);
    private static final long CHECK_MS = 1_000;
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A controller forgets a login after eight days. */
    private static final long REPEAT_MS = TimeUnit.DAYS.toMillis(1);

    /** A controller that rejects this node logs each attempt. */
    private static final long RETRY_MS = 10_000;

    /** What a controller's process has been shown, and when to do that again. */
    private record Greeting(List<Object> shown, long dueMs) {}

    private final NodeConfig config;
    private final KRaftMetadataCache metadata;
    private final ControllerConnections connections;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final Map<Integer, Greeting> greetings = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(work -> EngineThread.daemon("gregor-greetings", work));

    /** Called by Declarative Services. */
    @Activate
    public ControllerGreetings(
            @Reference NodeConfig config,
            @Reference(target = "(view=applied)") KRaftMetadataCache metadata,
            @Reference ControllerConnections connections) {
        this.config = config;
        this.metadata = metadata;
        this.connections = connections;
    }

    @Activate
    void start() {
        startIfSecured(config);
    }

    @Override
    public boolean owns(String key) {
        return key.equals(SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> startIfSecured(change.after()));
    }

    private void startIfSecured(NodeConfig now) {
        if (AcceptedProtocols.of(now).called() != SecurityProtocol.PLAINTEXT && !isStarted.getAndSet(true)) {
            var _ = thread.scheduleWithFixedDelay(
                    () -> Guarded.run(this::greetAll, LOGGER, "could not show the controllers this node's credentials"),
                    CHECK_MS,
                    CHECK_MS,
                    TimeUnit.MILLISECONDS);
        }
    }

    @Deactivate
    void stop() {
        thread.shutdownNow();
    }

    private void greetAll() {
        Object credentials = connections.credentials();
        Map<Integer, ControllerRegistration> controllers =
                metadata.currentImage().cluster().controllers();
        greetings.keySet().retainAll(controllers.keySet());
        controllers.forEach((id, controller) -> {
            Endpoint endpoint = controller
                    .listeners()
                    .get(config.controllerListeners().get(0).value());
            List<Object> shown = List.of(credentials, controller.incarnationId());
            Greeting last = greetings.get(id);
            long nowMs = Time.SYSTEM.hiResClockMs();
            if (id != config.nodeId()
                    && endpoint != null
                    && (last == null || !last.shown().equals(shown) || nowMs >= last.dueMs())) {
                greetings.put(id, new Greeting(shown, nowMs + (greet(endpoint) ? REPEAT_MS : RETRY_MS)));
            }
        });
    }

    private boolean greet(Endpoint controller) {
        try (SelectorLink link = new SelectorLink(controller, connections.channelBuilder(), LIMIT)) {
            link.ping(Login.Client.idOfNode(config.nodeId()), 0);
            return true;
        } catch (IOException | KafkaException away) {
            LOGGER.debug("a controller cannot be greeted: endpoint={} reason={}", controller, away.toString());
            return false;
        }
    }
}
