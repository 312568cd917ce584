package io.gregor.services.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.cluster.Topics;
import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.transport.RequestGate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.BrokerRegistration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each request a connection of its own, because a broker serves one request of a connection at a time. A lane is a
 * thread with a network client, and so has one connection to each broker. The callers bound the requests in flight to
 * a broker, and with them the lanes. Shared: any thread.
 */
final class Lanes implements Brokers, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Lanes.class);
    private static final long IDLE_MS = 10_000;
    private static final int REQUEST_MS = Parts.TIMEOUT_MS + 5_000;

    private final OwnNode node;
    private final Time time;
    private final ThreadFactory threads = EngineThread.daemons("gregor-services-network-");
    private volatile boolean isClosed;

    @GuardedBy("this")
    private final List<Lane> lanes = new ArrayList<>();

    private record Call(
            AbstractRequest.Builder<?> request, long sinceMs, CompletableFuture<AbstractResponse> response) {}

    Lanes(OwnNode node, Time time) {
        this.node = node;
        this.time = time;
    }

    @Override
    public synchronized CompletableFuture<AbstractResponse> call(int brokerId, AbstractRequest.Builder<?> request) {
        BrokerClients source = node.clients();
        if (source == null || isClosed) {
            return CompletableFuture.failedFuture(new NetworkException("this node opens no connections now"));
        }
        Lane lane = lanes.stream()
                .filter(one -> one.source == source && !one.calls.containsKey(brokerId))
                .findFirst()
                .orElse(null);
        if (lane == null) {
            lane = new Lane(source);
            threads.newThread(lane).start();
            lanes.add(lane);
        }
        Call call = new Call(request, time.hiResClockMs(), new CompletableFuture<>());
        lane.calls.put(brokerId, call);
        KafkaClient polled = lane.polled;
        if (polled != null) {
            polled.wakeup();
        }
        return call.response();
    }

    private synchronized boolean removeIfIdle(Lane lane) {
        return lane.calls.isEmpty()
                && (lane.source != node.clients() || time.hiResClockMs() - lane.usedMs > IDLE_MS)
                && lanes.remove(lane);
    }

    private synchronized void remove(Lane lane) {
        lanes.remove(lane);
    }

    @Override
    public void close() {
        isClosed = true;
    }

    /** Gives a request the client id of plugins. */
    static ClientRequest named(ClientRequest request) {
        int correlationId = request.apiKey() == ApiKeys.PRODUCE ? RequestGate.PLUGIN_APPEND : request.correlationId();
        return new ClientRequest(
                request.destination(),
                request.requestBuilder(),
                correlationId,
                Topics.CLIENT_ID,
                request.createdTimeMs(),
                true,
                request.requestTimeoutMs(),
                null);
    }

    /** Owned by its thread; others add to {@code calls}. */
    private final class Lane implements Runnable {
        private final BrokerClients source;
        private final Map<Integer, Call> calls = new ConcurrentHashMap<>();
        private final Set<Integer> sent = new HashSet<>();
        private final Set<Integer> connecting = new HashSet<>();
        private volatile @Nullable KafkaClient polled;
        private long usedMs;

        Lane(BrokerClients source) {
            this.source = source;
        }

        @Override
        public void run() {
            String reason = "the node stops";
            try (NetworkClient client = source.openQuiet("plugins")) {
                polled = client;
                while (!isClosed && !removeIfIdle(this)) {
                    calls.forEach((brokerId, call) -> advance(client, brokerId, call));
                    client.poll(Parts.TICK_MS, time.milliseconds()).forEach(this::received);
                }
            } catch (RuntimeException fault) {
                LOGGER.debug("the plugins' connections have failed", fault);
                reason = fault.toString();
            } finally {
                remove(this);
                for (int brokerId : calls.keySet()) {
                    fail(brokerId, reason);
                }
            }
        }

        private void advance(KafkaClient client, int brokerId, Call call) {
            long nowMs = time.milliseconds();
            Node broker = node.address(brokerId, source).orElse(null);
            if (sent.contains(brokerId)) {
                BrokerRegistration registered = node.image().cluster().broker(brokerId);
                if (registered == null || registered.fenced()) {
                    client.disconnect(Integer.toString(brokerId));
                }
            } else if (broker == null) {
                fail(
                        brokerId,
                        "it is fenced, or lacks listener=" + source.listener().value());
            } else if (!connecting.add(brokerId) && client.connectionFailed(broker)) {
                fail(
                        brokerId,
                        client.authenticationException(broker) == null ? "cannot connect" : "cannot authenticate");
            } else if (client.ready(broker, nowMs)) {
                sent.add(brokerId);
                client.send(
                        named(client.newClientRequest(
                                broker.idString(), call.request(), nowMs, true, REQUEST_MS, null)),
                        nowMs);
            } else if (time.hiResClockMs() - call.sinceMs() > IDLE_MS) {
                fail(brokerId, "its connection is not ready, or is throttled");
            }
        }

        private void received(ClientResponse response) {
            int brokerId = Integer.parseInt(response.destination());
            if (response.hasResponse()) {
                end(brokerId).response().complete(response.responseBody());
            } else {
                fail(brokerId, response.wasDisconnected() ? "the connection was lost" : "no common API version");
            }
        }

        private void fail(int brokerId, String reason) {
            end(brokerId)
                    .response()
                    .completeExceptionally(new NetworkException("no answer from broker=" + brokerId + ": " + reason));
        }

        private Call end(int brokerId) {
            usedMs = time.hiResClockMs();
            sent.remove(brokerId);
            connecting.remove(brokerId);
            return Objects.requireNonNull(calls.remove(brokerId));
        }
    }
}
