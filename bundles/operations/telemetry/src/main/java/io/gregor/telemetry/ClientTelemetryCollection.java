package io.gregor.telemetry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.shared.metadata.MetadataSubscription;
import io.gregor.shared.services.DeferredRegistration;
import io.gregor.telemetry.internal.PlaceholderMetrics;
import io.gregor.telemetry.internal.Receivers;
import io.gregor.telemetry.internal.Subscriptions;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.ClientMetricsManager;
import org.apache.kafka.server.metrics.MetricConfigs;
import org.apache.kafka.server.network.ConnectionDisconnectListener;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryReceiver;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Starts Kafka's {@link ClientMetricsManager} when the first receiver is bound, and registers it as a service with the
 * property {@code role}. The manager's thread wakes up constantly, so a node without receivers does not start it. The
 * manager stays after the last receiver is unbound, so that clients that still push get a response. Shared: any thread;
 * see {@code bindReceiver}.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {})
@SuppressWarnings("removal")
public final class ClientTelemetryCollection {
    private static final String PART = "client telemetry";

    private final BundleContext context;
    private final NodeConfig config;
    private final NodeFaults faults;
    private final Metrics metrics;
    private final MetadataFeed feed;
    private final PlaceholderMetrics placeholders;
    private final Receivers receivers = new Receivers();

    /** The started parts, newest first. Empty until the first receiver is bound. */
    @GuardedBy("this")
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean isActive;

    /** Registers only the placeholder metrics. */
    @Activate
    public ClientTelemetryCollection(
            BundleContext context,
            @Reference NodeConfig config,
            @Reference NodeFaults faults,
            @Reference Metrics metrics,
            @Reference MetadataFeed feed) {
        this.context = context;
        this.config = config;
        this.faults = faults;
        this.metrics = metrics;
        this.feed = feed;
        this.placeholders = new PlaceholderMetrics(metrics);
    }

    @Activate
    synchronized void activate() {
        isActive = true;
        startIfNeeded();
    }

    /** The first receiver or exporter starts the manager. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindReceiver(ClientTelemetryReceiver receiver) {
        receivers.add(receiver);
        startIfNeeded();
    }

    void unbindReceiver(ClientTelemetryReceiver receiver) {
        receivers.remove(receiver);
    }

    /** The first receiver or exporter starts the manager. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindExporter(ClientTelemetryExporter exporter) {
        receivers.add(exporter);
        startIfNeeded();
    }

    void unbindExporter(ClientTelemetryExporter exporter) {
        receivers.remove(exporter);
    }

    private synchronized void startIfNeeded() {
        if (isActive && started.isEmpty() && !receivers.isEmpty()) {
            start();
        }
    }

    @GuardedBy("this")
    private void start() {
        placeholders.close();
        ClientMetricsManager manager = EngineThread.call(() -> new ClientMetricsManager(
                receivers,
                config.values().getInt(MetricConfigs.CLIENT_TELEMETRY_MAX_BYTES_CONFIG),
                Time.SYSTEM,
                metrics));
        started.push(manager);
        MetadataSubscription subscription =
                new MetadataSubscription(feed, faults, PART, new Subscriptions(manager::updateSubscription));
        started.push(subscription);
        DeferredRegistration<ConnectionDisconnectListener> disconnects = new DeferredRegistration<>(
                context, Role.BROKER, ConnectionDisconnectListener.class, manager.connectionDisconnectListener());
        started.push(disconnects);
        DeferredRegistration<ClientMetricsManager> registration =
                new DeferredRegistration<>(context, Role.BROKER, ClientMetricsManager.class, manager);
        started.push(registration);
        disconnects.publish();
        subscription.start(registration::publish);
    }

    /** Unregisters the manager before closing it, so that its users stop first. */
    @Deactivate
    synchronized void deactivate() {
        isActive = false;
        while (!started.isEmpty()) {
            Utils.closeQuietly(started.pop(), PART);
        }
        placeholders.close();
    }
}
