package io.gregor.shared.peer;

import io.gregor.internal.cluster.Peers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * A blocking connection on Kafka's selector, which does TLS and SASL. Kafka's network client cannot send an API key
 * that it does not know. The selector logs nothing, because the caller reports failures. Owned by the thread of the call.
 */
public final class SelectorLink implements Link {
    private static final String NAME = "gregor-call";
    private static final int MAX_RESPONSE_BYTES = 100 << 20;
    private static final short REQUEST_HEADER_VERSION = 2;
    private static final short RESPONSE_HEADER_VERSION = 1;
    private static final LogContext SILENT = new LogContext() {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };

    private final Endpoint target;
    private final Duration timeout;
    private final long begunMs = Time.SYSTEM.hiResClockMs();
    private final Selector selector;
    private boolean isConnected;

    /** Does not connect yet. */
    public SelectorLink(Endpoint target, ChannelBuilder channels, Duration timeout) {
        this.target = target;
        this.timeout = timeout;
        this.selector = new Selector(
                MAX_RESPONSE_BYTES,
                Selector.NO_IDLE_TIMEOUT_MS,
                new Metrics(), // has no thread or reporter to close, and closing it would log two lines for each call
                Time.SYSTEM,
                NAME,
                Map.of(),
                false,
                channels,
                SILENT);
    }

    @Override
    public ByteBuffer exchange(ByteBuffer head, ByteBuffer payload) throws IOException {
        ByteBuffer response = send(header(Peers.API_KEY, REQUEST_HEADER_VERSION, NAME, 0), head, payload);
        ResponseHeader.parse(response, RESPONSE_HEADER_VERSION);
        return response;
    }

    /** Waits for the response to an ApiVersions request, which every node serves without a right. */
    public void ping() throws IOException {
        ping(NAME, 0);
    }

    /** Like {@link #ping()}, with these fields in the header. */
    public void ping(String clientId, int correlationId) throws IOException {
        ApiKeys api = ApiKeys.API_VERSIONS;
        send(
                header(api.id, api.requestHeaderVersion((short) 0), clientId, correlationId),
                ByteBuffer.allocate(0),
                ByteBuffer.allocate(0));
    }

    private static ByteBuffer header(short apiKey, short headerVersion, String clientId, int correlationId) {
        RequestHeaderData fields = new RequestHeaderData()
                .setRequestApiKey(apiKey)
                .setClientId(clientId)
                .setCorrelationId(correlationId);
        return MessageUtil.toByteBufferAccessor(fields, headerVersion).buffer();
    }

    private ByteBuffer send(ByteBuffer header, ByteBuffer head, ByteBuffer payload) throws IOException {
        if (!isConnected) {
            connect();
        }
        int sizeBytes = header.remaining() + head.remaining() + payload.remaining();
        ByteBuffer size = ByteBuffer.allocate(Integer.BYTES).putInt(0, sizeBytes);
        selector.send(new NetworkSend(NAME, new ByteBufferSend(size, header, head, payload)));
        do {
            poll();
        } while (selector.completedReceives().isEmpty()
                && selector.disconnected().isEmpty());
        if (selector.completedReceives().isEmpty()) {
            requireAuthenticated(); // With TLS 1.3, a client learns only now that its certificate is rejected.
            throw new IOException(
                    address() + " closed the connection: check that the node runs, that listener=" + target.listener()
                            + " is its listener for other nodes, and that its socket.request.max.bytes is at least "
                            + sizeBytes);
        }
        return selector.completedReceives().iterator().next().payload();
    }

    /** Tries each address of the host, as Kafka's clients do. */
    private void connect() throws IOException {
        IOException failure = new IOException("cannot connect to " + address());
        for (InetAddress host : InetAddress.getAllByName(target.host())) {
            try {
                selector.connect(
                        NAME,
                        new InetSocketAddress(host, target.port()),
                        Selectable.USE_DEFAULT_BUFFER_SIZE,
                        Selectable.USE_DEFAULT_BUFFER_SIZE);
            } catch (IOException unusable) {
                failure.addSuppressed(unusable);
                continue;
            }
            if (awaitReady()) {
                isConnected = true;
                return;
            }
        }
        throw failure;
    }

    private boolean awaitReady() throws IOException {
        do {
            poll();
            requireAuthenticated();
            if (selector.disconnected().containsKey(NAME)) {
                return false;
            }
        } while (!selector.isChannelReady(NAME) || !selector.channel(NAME).isConnected());
        return true;
    }

    private void requireAuthenticated() throws IOException {
        ChannelState closed = selector.disconnected().get(NAME);
        if (closed != null && closed.exception() != null) {
            throw new IOException("cannot authenticate to " + address() + ": "
                    + closed.exception().getMessage()
                    + (closed.exception().getCause() instanceof SSLException tls ? ": " + tls.getMessage() : ""));
        }
    }

    private void poll() throws IOException {
        long remainingMs = timeout.toMillis() - (Time.SYSTEM.hiResClockMs() - begunMs);
        if (remainingMs <= 0) {
            throw new IOException(Link.late(timeout));
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("the calling node stops");
        }
        selector.poll(remainingMs);
    }

    private String address() {
        return Utils.formatAddress(target.host(), target.port());
    }

    @Override
    public void close() {
        Utils.closeQuietly(selector, NAME);
    }
}
