package io.gregor.plugins.internal.update;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.metadata.ControllerConnections;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.internal.transport.RequestGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends ApiVersions to this node, over the listener and with the credentials that other nodes use. The response has then
 * passed the transport, dispatch and a handler. Immutable; blocks the calling thread.
 */
record SelfCall(NodeServices services) {
    static final long LIMIT_MS = 5_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(SelfCall.class);
    private static final String CLIENT = "gregor-update";
    private static final long POLL_MS = 50;

    /** False also if the node does not have the role, or cannot reach its own advertised address. */
    boolean isAnswered(Role role) {
        NodeConfig config =
                services.call(NodeConfig.class, null, found -> found).orElse(null);
        if (config == null) {
            return false;
        }
        int nodeId = config.nodeId();
        Optional<Boolean> isAnswered = role == Role.BROKER
                ? services.call(
                        BrokerClients.class,
                        null,
                        clients -> call(role, nodeId, clients.listener(), () -> clients.channels(nodeId)))
                : services.call(
                        ControllerConnections.class,
                        null,
                        connections ->
                                call(role, nodeId, config.controllerListeners().get(0), connections::channelBuilder));
        return isAnswered.orElse(false);
    }

    private boolean call(Role role, int nodeId, ListenerName listener, Supplier<ChannelBuilder> channels) {
        Optional<Endpoint> own = services.call(BoundListeners.class, role, BoundListeners::advertised).stream()
                .flatMap(List::stream)
                .filter(endpoint -> ListenerName.normalised(endpoint.listener()).equals(listener))
                .findFirst();
        if (own.isEmpty()) {
            return false;
        }
        String host = Objects.requireNonNullElse(own.get().host(), "");
        try (Metrics metrics = new Metrics();
                Selector selector = new Selector(
                        Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, CLIENT, channels.get(), new LogContext())) {
            String id = Integer.toString(nodeId);
            selector.connect(
                    id,
                    new InetSocketAddress(
                            host.isBlank() ? "localhost" : host, own.get().port()),
                    Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
            return exchange(selector, id);
        } catch (IOException | KafkaException unreachable) {
            LOGGER.debug("the node does not reach itself: listener={}", listener.value(), unreachable);
            return false;
        }
    }

    private static boolean exchange(Selector selector, String id) throws IOException {
        long endMs = Time.SYSTEM.hiResClockMs() + LIMIT_MS;
        boolean isSent = false;
        while (Time.SYSTEM.hiResClockMs() < endMs && selector.disconnected().isEmpty()) {
            if (!isSent && selector.isChannelReady(id) && selector.channel(id).isConnected()) {
                isSent = true;
                RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, CLIENT, RequestGate.TRIAL);
                selector.send(new NetworkSend(
                        id, new ApiVersionsRequest.Builder().build((short) 0).toSend(header)));
            }
            selector.poll(POLL_MS);
            if (!selector.completedReceives().isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
