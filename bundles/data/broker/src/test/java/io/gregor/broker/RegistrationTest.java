package io.gregor.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.broker.BrokerRegistered;
import io.gregor.internal.metadata.ControllerChannels;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.storage.LogDirectories;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.Handovers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.osgi.framework.BundleContext;

/** Kafka's lifecycle manager against a controller that responds at once, or never. */
@Timeout(60)
class RegistrationTest {
    private static final long EPOCH = 18;

    private final AtomicInteger duplicateRegistrations = new AtomicInteger();
    private final AtomicInteger shutdownRequests = new AtomicInteger();
    private final CompletableFuture<Object> markerType = new CompletableFuture<>();
    private final AtomicLong keptEpoch = new AtomicLong(-1);
    private volatile int requestsUntilLeadersMoved = 1;
    private volatile boolean hasQuorum = true;
    private Registration registration;

    @AfterEach
    void stop() {
        registration.stop();
    }

    // KAFKA-13167
    @Test
    void controlledShutdownDoesNotWaitForTheNextHeartbeat() throws Exception {
        start(3_600_000, 7_200_000);

        registration.controlledShutdown();

        assertThat(shutdownRequests).hasPositiveValue();
    }

    @Test
    void controlledShutdownWaitsUntilTheLeadersHaveMoved() throws Exception {
        requestsUntilLeadersMoved = 5;
        start(10, 60_000);

        registration.controlledShutdown();

        assertThat(shutdownRequests).hasValueGreaterThanOrEqualTo(5);
    }

    @Test
    void controlledShutdownWithoutAQuorumEndsWithTheSession() throws Exception {
        start(10, 100);
        hasQuorum = false;

        assertThat(CompletableFuture.runAsync(registration::controlledShutdown)).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void registersOnceTheSessionOfAKilledProcessIsOver() throws Exception {
        duplicateRegistrations.set(3);

        start(10, 100);

        assertThat(duplicateRegistrations).hasNegativeValue();
        assertThat(keptEpoch).hasValue(EPOCH);
        assertThat(markerType.get()).isEqualTo(BrokerRegistered.class);
    }

    private void start(int heartbeatMs, int sessionMs) throws Exception {
        registration = new Registration(
                Fake.of(BundleContext.class, (proxy, method, arguments) -> {
                    markerType.complete(arguments[0]);
                    return null;
                }),
                Handovers.ofStoppingNode(),
                FakeNodeConfig.of(Map.of(
                        "broker.heartbeat.interval.ms", "" + heartbeatMs, "broker.session.timeout.ms", "" + sessionMs)),
                FakeNodeConfig.IDENTITY,
                Fake.of(NodeFaults.class, Map.of("broken", new CompletableFuture<Void>())),
                Fake.of(ControllerChannels.class, Map.of("channel", controller())),
                Fake.of(MetadataFeed.class, Map.of("lastAppliedOffset", EPOCH)),
                new KRaftMetadataCache(1, () -> KRaftVersion.KRAFT_VERSION_0),
                directories());
        Endpoint listener = new Endpoint("PLAINTEXT", SecurityProtocol.PLAINTEXT, "127.0.0.1", 9092);
        registration.bindListeners(Fake.of(BoundListeners.class, Map.of("advertised", List.of(listener))));
        registration.start();
        registration.caughtUp().get();
        registration.unfence().get();
    }

    private LogDirectories directories() {
        Map<String, Uuid> ids = Map.of("logs", Uuid.randomUuid());
        return Fake.of(LogDirectories.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "ids" -> ids;
            case "previousBrokerEpoch" -> OptionalLong.empty();
            case "brokerEpoch" -> keptEpoch.getAndSet((long) arguments[0]);
            case "onFailure", "onCordoned" -> (Runnable) () -> {};
            default -> throw Fake.unexpected(method.getName());
        });
    }

    private NodeToControllerChannelManager controller() {
        return Fake.of(NodeToControllerChannelManager.class, (proxy, method, arguments) -> {
            if (method.getName().equals("sendRequest") && hasQuorum) {
                AbstractResponse body = responseTo(((AbstractRequest.Builder<?>) arguments[0]).build());
                ((ControllerRequestCompletionHandler) arguments[1])
                        .onComplete(new ClientResponse(null, null, "1", 1, 2, false, null, null, body));
            }
            return null;
        });
    }

    private AbstractResponse responseTo(AbstractRequest request) {
        if (request.data() instanceof BrokerHeartbeatRequestData heartbeat) {
            return new BrokerHeartbeatResponse(new BrokerHeartbeatResponseData()
                    .setIsCaughtUp(true)
                    .setIsFenced(heartbeat.wantFence())
                    .setShouldShutDown(heartbeat.wantShutDown()
                            && shutdownRequests.incrementAndGet() >= requestsUntilLeadersMoved));
        }
        return duplicateRegistrations.getAndDecrement() > 0
                ? request.getErrorResponse(Errors.DUPLICATE_BROKER_REGISTRATION.exception())
                : new BrokerRegistrationResponse(new BrokerRegistrationResponseData().setBrokerEpoch(EPOCH));
    }
}
