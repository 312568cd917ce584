package io.gregor.metadata.internal;

import io.gregor.internal.node.Role;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.ControllerInformation;
import org.apache.kafka.server.NodeToControllerQueueItem;
import org.apache.kafka.server.NodeToControllerRequestThread;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/**
 * Kafka's thread for requests to the active controller, over an {@link OutgoingClient}. Kafka's own channel manager
 * builds a client that keeps its first login. Names and timeouts are the same. Shared: any thread.
 */
public final class ControllerChannel implements NodeToControllerChannelManager {
    private final OutgoingClient client;
    private final NodeToControllerRequestThread thread;
    private final long retryTimeoutMs;

    /** Does not start the thread. */
    public ControllerChannel(
            OutgoingSecurity security,
            Supplier<ControllerInformation> controllers,
            Metrics metrics,
            Role role,
            String name,
            long retryTimeoutMs) {
        AbstractKafkaConfig config = security.settings().config().values();
        String nodeId = Integer.toString(config.nodeId());
        int requestTimeoutMs = (int) Math.min(config.controllerSocketTimeoutMs(), retryTimeoutMs);
        ClientSettings settings = new ClientSettings(
                new LogContext("[NodeToControllerChannelManager id=" + nodeId + " name=" + name + "] "),
                nodeId,
                new ClientSettings.Sensors(metrics, name, Map.of("BrokerId", nodeId)),
                new ClientSettings.Timeouts(
                        requestTimeoutMs,
                        Selector.NO_IDLE_TIMEOUT_MS,
                        ClientSettings.BACKOFF_MS,
                        ClientSettings.BACKOFF_MS),
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                MemoryPool.NONE,
                true);
        this.retryTimeoutMs = retryTimeoutMs;
        this.client = new OutgoingClient(security, Destinations.UNREGISTERED, settings);
        this.thread = new ControllerRequestThread(
                client,
                controllers,
                role.property() + "-" + nodeId + "-to-controller-" + name + "-channel-manager",
                config.controllerSocketTimeoutMs(),
                retryTimeoutMs);
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public void shutdown() throws InterruptedException {
        thread.shutdown();
    }

    @Override
    public Optional<NodeApiVersions> controllerApiVersions() {
        return thread.activeControllerAddress().flatMap(client::versions);
    }

    @Override
    public void sendRequest(
            AbstractRequest.Builder<? extends AbstractRequest> request, ControllerRequestCompletionHandler done) {
        thread.enqueue(new NodeToControllerQueueItem(Time.SYSTEM.milliseconds(), request, done));
    }

    @Override
    public long getTimeoutMs() {
        return retryTimeoutMs;
    }
}
