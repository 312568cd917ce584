package io.gregor.itest.faults.changes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.faults.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Immutable. Sends one request to one port of one node, on a new connection. An Admin client would choose the node,
 * and hide refusals behind its retries.
 *
 * @param security the settings of a Java client
 */
record Probe(Node node, int port, Map<String, String> security) {
    private static final String ID = "0";
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(10);
    private static final Duration LIMIT = Duration.ofSeconds(45);

    static Probe of(Node node) {
        return new Probe(node, Node.CLIENT_PORT, Map.of());
    }

    Probe with(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(security);
        all.putAll(more);
        return new Probe(node, port, all);
    }

    /** The unfenced brokers' ports on this listener, by id. */
    Map<Integer, Integer> brokers() {
        var response = (MetadataResponse) call(new MetadataRequest.Builder(List.of(), false).build());
        return response.brokers().stream().collect(Collectors.toMap(broker -> broker.id(), broker -> broker.port()));
    }

    /** Asserts that the node turns this client away although it serves others. */
    void assertRejected() {
        of(node).brokers();
        assertThatThrownBy(this::brokers, "a request to port %d", port).isInstanceOf(DisconnectException.class);
        of(node).brokers();
    }

    AbstractResponse call(AbstractRequest request) {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "changes", 0);
        LogContext log = new LogContext();
        var channels = ClientUtils.createChannelBuilder(new AdminClientConfig(security), Time.SYSTEM, log);
        try (Metrics metrics = new Metrics();
                Selector selector =
                        new Selector(Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, "probe", channels, log)) {
            int buffer = Selector.USE_DEFAULT_BUFFER_SIZE;
            selector.connect(ID, new InetSocketAddress(node.address(), port), buffer, buffer);
            // Otherwise the kernel could deliver an abandoned request after a later one.
            ((SocketChannel) selector.channel(ID).selectionKey().channel())
                    .socket()
                    .setSoLinger(true, 0);
            poll(selector, CONNECT_LIMIT, () -> selector.connected().contains(ID));
            poll(selector, LIMIT, () -> selector.isChannelReady(ID));
            selector.send(new NetworkSend(ID, request.toSend(header)));
            poll(selector, LIMIT, () -> !selector.completedReceives().isEmpty());
            return AbstractResponse.parseResponse(
                    selector.completedReceives().iterator().next().payload(), header);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    private void poll(Selector selector, Duration limit, BooleanSupplier isDone) throws IOException {
        long beginNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (selector.disconnected().containsKey(ID)) {
                throw new DisconnectException("disconnected: port=" + port + " state="
                        + selector.disconnected().get(ID).state());
            }
            if (System.nanoTime() - beginNs > limit.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("no response: port=" + port);
            }
            selector.poll(500);
        }
    }
}
