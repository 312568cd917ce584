package io.gregor.metadata.internal;

import io.gregor.shared.listener.AcceptedProtocols;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Time;

/**
 * The client of every lasting connection to a broker or controller. When the destination's endpoint or this node's login
 * has changed, it replaces the connection between two requests, so none fails, and closes an idle one. Owned by the thread
 * that polls it.
 */
public final class OutgoingClient extends NetworkClient {
    /**
     * How long a busy connection stays after a change at the same address. A listener registers a new protocol just
     * before it speaks it.
     */
    static final long GRACE_MS = 1_000;

    private static final int MAX_IN_FLIGHT = 1;

    private final OutgoingSecurity security;
    private final Destinations destinations;
    private final Map<String, Opened> connections;
    private final ApiVersions versions;

    /** How a node is reached; without an address if it has registered none. */
    private record Route(Optional<Node> address, SecurityProtocol protocol, int login) {}

    /** The route of a connection, and when it was last found to be current. */
    private record Opened(Node node, Route route, long confirmedMs) {}

    /** Connects with the first call of {@link #ready}. */
    public OutgoingClient(OutgoingSecurity security, Destinations destinations, ClientSettings settings) {
        this(security, destinations, settings, new HashMap<>(), new ApiVersions());
    }

    private OutgoingClient(
            OutgoingSecurity security,
            Destinations destinations,
            ClientSettings settings,
            Map<String, Opened> connections,
            ApiVersions versions) {
        super(
                selector(
                        settings,
                        security.channels(id -> Objects.requireNonNull(connections.get(id), id)
                                .route()
                                .protocol())),
                new ManualMetadataUpdater(),
                settings.clientId(),
                MAX_IN_FLIGHT,
                settings.timeouts().backoffMs(),
                settings.timeouts().backoffMaxMs(),
                Selectable.USE_DEFAULT_BUFFER_SIZE,
                settings.receiveBufferBytes(),
                settings.timeouts().requestMs(),
                security.settings().config().values().connectionSetupTimeoutMs(),
                security.settings().config().values().connectionSetupTimeoutMaxMs(),
                Time.SYSTEM,
                settings.discoversVersions(),
                versions,
                settings.log(),
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                false);
        this.security = security;
        this.destinations = destinations;
        this.connections = connections;
        this.versions = versions;
    }

    private static Selector selector(ClientSettings settings, ChannelBuilder channels) {
        return new Selector(
                NetworkReceive.UNLIMITED,
                settings.timeouts().idleMs(),
                settings.sensors().metrics(),
                Time.SYSTEM,
                settings.sensors().group(),
                settings.sensors().tags(),
                false,
                false,
                channels,
                settings.responses(),
                settings.log());
    }

    @Override
    public boolean ready(Node node, long nowMs) {
        Route route = route(node);
        Opened opened = connections.get(node.idString());
        if (opened != null && !opened.route().equals(route)) {
            if (hasInFlightRequests(node.idString())) {
                return false;
            }
            if (opened.route().address().equals(route.address())
                    && nowMs - opened.confirmedMs() < GRACE_MS
                    && isReady(node, nowMs)) {
                return true;
            }
            close(node.idString());
        }
        connections.put(node.idString(), new Opened(node, route, nowMs));
        return super.ready(route.address().orElse(node), nowMs);
    }

    /**
     * Fails a request that cannot be serialized, such as one with too long a text, as Kafka fails a request of an unsupported version. The exception
     * would otherwise end the sending thread, which serves other requests too.
     */
    @Override
    public void send(ClientRequest request, long nowMs) {
        try {
            super.send(request, nowMs);
        } catch (RuntimeException fault) {
            super.send(
                    new ClientRequest(
                            request.destination(),
                            new Unsendable(request.apiKey(), fault),
                            request.correlationId(),
                            "",
                            request.createdTimeMs(),
                            request.expectResponse(),
                            request.requestTimeoutMs(),
                            request.callback()),
                    nowMs);
        }
    }

    private static final class Unsendable extends AbstractRequest.Builder<AbstractRequest> {
        private final RuntimeException fault;

        Unsendable(ApiKeys api, RuntimeException fault) {
            super(api);
            this.fault = fault;
        }

        @Override
        public AbstractRequest build(short version) {
            throw new UnsupportedVersionException("the request cannot be sent: " + fault.getMessage(), fault);
        }
    }

    @Override
    public List<ClientResponse> poll(long timeoutMs, long nowMs) {
        // Closes idle connections whose route has changed. After the poll, that could hit one which has just become
        // ready, and its caller would keep waiting for it.
        for (Opened opened : connections.values()) {
            if (isIdle(opened, nowMs) && !opened.route().equals(route(opened.node()))) {
                close(opened.node().idString());
            }
        }
        // Kafka's sender threads poll without a limit, and nothing wakes them when a route changes.
        return super.poll(Math.min(timeoutMs, GRACE_MS), nowMs);
    }

    private boolean isIdle(Opened opened, long nowMs) {
        return nowMs - opened.confirmedMs() >= GRACE_MS
                && isReady(opened.node(), nowMs)
                && !hasInFlightRequests(opened.node().idString());
    }

    /** The API versions of a connected node. Any thread. */
    Optional<NodeApiVersions> versions(Node node) {
        return Optional.ofNullable(versions.get(node.idString()));
    }

    private Route route(Node node) {
        OutgoingSettings settings = security.settings();
        Optional<Endpoint> registered = destinations.find(node.id(), settings.listener());
        SecurityProtocol protocol = registered.map(Endpoint::securityProtocol).orElse(settings.protocol());
        return new Route(
                registered.map(endpoint -> new Node(node.id(), endpoint.host(), endpoint.port())),
                protocol,
                AcceptedProtocols.hasSasl(protocol) ? security.login() : 0);
    }
}
