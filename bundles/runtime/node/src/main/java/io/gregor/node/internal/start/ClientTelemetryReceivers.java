package io.gregor.node.internal.start;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.telemetry.ClientTelemetry;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;
import org.apache.kafka.server.telemetry.ClientTelemetryReceiver;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/**
 * Registers a reporter's receiver of client metrics (KIP-714) as a service while the reporter is in use. If a reporter
 * offers both kinds, the {@link ClientTelemetryExporter} (KIP-1076) is used, as in Kafka. Shared: any thread.
 */
@SuppressWarnings("removal")
public final class ClientTelemetryReceivers {
    private final BundleContext context;
    private final Map<MetricsReporter, ServiceRegistration<?>> offered = new ConcurrentHashMap<>();

    /** Starts without receivers. */
    public ClientTelemetryReceivers(BundleContext context) {
        this.context = context;
    }

    /** Registers the receiver of a configured reporter, if it has one. */
    public void add(MetricsReporter reporter) {
        if (reporter instanceof ClientTelemetryExporterProvider provider) {
            offer(reporter, ClientTelemetryExporter.class, provider.clientTelemetryExporter());
        } else if (reporter instanceof ClientTelemetry telemetry) {
            offer(reporter, ClientTelemetryReceiver.class, telemetry.clientReceiver());
        }
    }

    /** Unregisters the reporter's receiver. Call it before the reporter is closed. */
    public void remove(MetricsReporter reporter) {
        ServiceRegistration<?> registration = offered.remove(reporter);
        if (registration != null) {
            registration.unregister();
        }
    }

    private <T> void offer(MetricsReporter reporter, Class<T> type, T receiver) {
        offered.put(reporter, context.registerService(type, receiver, null));
    }
}
