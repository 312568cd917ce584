package io.gregor.dispatch.internal.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.FilteredRequest;
import io.gregor.api.Request;
import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.dispatch.internal.FakeConnection;
import io.gregor.dispatch.internal.Frames;
import io.gregor.dispatch.internal.RequestIntake;
import io.gregor.dispatch.internal.RoleDispatcher;
import io.gregor.dispatch.internal.request.QuotaMeter;
import io.gregor.dispatch.internal.thread.HandlerParker;
import io.gregor.dispatch.internal.thread.RequestChannel;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.request.OutgoingResponse;
import io.gregor.testing.FakeBundle;
import io.gregor.testing.FakeReference;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.server.common.RequestLocal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ParkedRequestsTest {
    private static final short HEARTBEAT = 12;
    private static final short NEW_KEY = 10_000;
    private static final long TIMEOUT_MS = 10_000;

    private final HandlerServices services = new HandlerServices();
    private final HandlerRegistry registry = services.registry;
    private final RequestChannel channel = new RequestChannel(10);
    private final RoleDispatcher dispatcher =
            new RoleDispatcher(registry, channel, System::nanoTime, request -> {}, new QuotaMeter(false));
    private final RequestIntake intake = new RequestIntake(registry, channel, dispatcher);
    private final FakeBundle bundle = new FakeBundle(5, "a");
    private final FakeConnection connection = new FakeConnection();
    private final AtomicInteger timerWakeups = new AtomicInteger();

    @BeforeEach
    void letRequestsWait() {
        registry.onHandlerMissing(timerWakeups::incrementAndGet);
        registry.waitTimeoutMs(TIMEOUT_MS);
    }

    @Test
    void keyStaysInTheTableWithItsVersions() {
        FakeReference<RequestHandler> leaving = services.add(
                Request::respondNothing,
                new FakeReference<>(
                        7, 0, Map.of("api.key", new int[] {NEW_KEY}, "api.min.version", 1, "api.max.version", 4)));

        registry.remove(leaving);

        assertThat(registry.table().snapshot().apis())
                .containsExactly(new ApiVersion()
                        .setApiKey(NEW_KEY)
                        .setMinVersion((short) 1)
                        .setMaxVersion((short) 4));
        assertThat(timerWakeups).hasValue(1);
    }

    @Test
    void requestWaitsAndGoesToTheHandlerThatComes() {
        registry.remove(services.add(bundle, Request::closeConnection, 0, HEARTBEAT));
        serve(connection);
        assertThat(connection.posted).isEmpty();
        assertThat(registry.table().waitingRequests()).isEqualTo(1);
        assertThat(registry.table().waitingBytes()).isPositive();

        services.add(bundle, Request::respondNothing, 0, HEARTBEAT);
        runOne();

        assertThat(connection.posted)
                .singleElement()
                .extracting(OutgoingResponse::kind)
                .isEqualTo(OutgoingResponse.Kind.NOTHING);
        assertThat(registry.table().waitingRequests()).isZero();
        assertThat(registry.table().waitingBytes()).isZero();
    }

    @Test
    void filtersDoNotRunAgainWhenARequestResumes() {
        AtomicInteger asked = new AtomicInteger();
        RequestFilter filter = new RequestFilter() {
            @Override
            public void filterRequest(FilteredRequest request) {
                asked.incrementAndGet();
            }
        };
        services.filters.add(filter, HEARTBEAT);
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        serve(connection);
        assertThat(asked).hasValue(1);

        services.add(bundle, Request::respondNothing, 0, HEARTBEAT);
        runOne();

        assertThat(connection.posted).hasSize(1);
        assertThat(asked).hasValue(1);
    }

    @Test
    void connectionsAreClosedAndTheKeyLeavesWhenNoHandlerComesInTime() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        serve(connection);
        passMs(TIMEOUT_MS - 1);
        assertThat(registry.expireWaits()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(connection.posted).isEmpty();

        passMs(1);
        assertThat(registry.expireWaits()).isEqualTo(HandlerWaitTimer.NOTHING);

        assertThat(connection.posted)
                .singleElement()
                .extracting(OutgoingResponse::kind)
                .isEqualTo(OutgoingResponse.Kind.CLOSE);
        assertThat(registry.table().find(HEARTBEAT)).isNull();
        assertThat(registry.table().snapshot().apis()).isEmpty();
    }

    @Test
    void timeoutKeepsRunningWhileOtherHandlersChange() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        passMs(TIMEOUT_MS / 2);
        registry.remove(services.add(bundle, Request::respondNothing, 0, NEW_KEY));
        passMs(TIMEOUT_MS / 2);

        assertThat(registry.expireWaits()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS / 2));

        assertThat(registry.table().find(HEARTBEAT)).isNull();
        assertThat(registry.table().find(NEW_KEY)).isNotNull();
    }

    @Test
    void newTimeoutAppliesToParkedRequests() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        passMs(TIMEOUT_MS - 1);
        registry.waitTimeoutMs(2 * TIMEOUT_MS);
        assertThat(timerWakeups).hasValue(2);
        passMs(TIMEOUT_MS);

        assertThat(registry.expireWaits()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1));
    }

    @Test
    void withoutTimeNothingWaits() {
        registry.waitTimeoutMs(0);

        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));

        assertThat(registry.table().find(HEARTBEAT)).isNull();
    }

    @Test
    void nothingWaitsForABundleThatLeavesForGood() {
        services.add(bundle, Request::respondNothing, 0, HEARTBEAT);

        servingStates(ServingState.REMOVED);

        assertThat(registry.table().find(HEARTBEAT)).isNull();
    }

    @Test
    void parkedRequestsAreClosedWhenTheirBundleIsRemoved() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        serve(connection);

        servingStates(ServingState.REMOVED);

        assertThat(connection.posted)
                .singleElement()
                .extracting(OutgoingResponse::kind)
                .isEqualTo(OutgoingResponse.Kind.CLOSE);
        assertThat(registry.table().find(HEARTBEAT)).isNull();
    }

    @Test
    void replacedBundleWithoutASuccessorForAKeyIsWaitedFor() {
        services.add(bundle, Request::respondNothing, 0, HEARTBEAT);

        servingStates(ServingState.REPLACED);

        assertThat(registry.table().find(HEARTBEAT).waiting()).isNotNull();
    }

    @Test
    void nothingWaitsWhenTheNodeStops() {
        FakeReference<RequestHandler> first = services.add(bundle, Request::respondNothing, 0, HEARTBEAT);
        FakeReference<RequestHandler> second = services.add(bundle, Request::respondNothing, 0, NEW_KEY);
        registry.remove(first);
        serve(connection);

        services.isNodeStopping = true;
        registry.remove(second);

        assertThat(registry.table().all()).isEmpty();
        assertThat(connection.posted)
                .singleElement()
                .extracting(OutgoingResponse::kind)
                .isEqualTo(OutgoingResponse.Kind.CLOSE);
    }

    @Test
    void waitsAreOverWhenTheyAreClosed() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, HEARTBEAT));
        serve(connection);

        registry.closeWaits();

        assertThat(connection.posted).hasSize(1);
        assertThat(registry.table().all()).isEmpty();
    }

    @Test
    void handlerThatCannotBeMadeIsFollowedByAWait() {
        registry.add(HandlerServices.serving(77, 0, HEARTBEAT));
        serve(connection);
        assertThat(registry.table().waitingRequests()).isEqualTo(1);

        services.add(bundle, Request::respondNothing, 0, HEARTBEAT);
        runOne();

        assertThat(connection.posted).hasSize(1);
    }

    @Test
    void handlerWithOtherVersionsOfANewKeyDoesNotGetThoseItDoesNotKnow() {
        registry.remove(services.add(bundle, Request::respondNothing, 0, NEW_KEY));
        intake.take(connection, Frames.newApi(NEW_KEY, 0), 1, () -> {});
        runOne();
        Map<String, Object> onlyOne =
                Map.of("api.key", new int[] {NEW_KEY}, "api.min.version", 1, "api.max.version", 1);

        services.add(Request::respondNothing, new FakeReference<>(99, 0, onlyOne));
        runOne();

        assertThat(connection.posted)
                .singleElement()
                .extracting(OutgoingResponse::kind)
                .isEqualTo(OutgoingResponse.Kind.CLOSE);
    }

    @Test
    void noRequestIsLostWhileHandlersComeAndGo() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        AtomicInteger served = new AtomicInteger();
        int requests = 5_000;
        RequestHandler serving = request -> {
            request.respondNothing();
            served.incrementAndGet();
        };
        registry.remove(services.add(bundle, serving, 0, HEARTBEAT));
        Future<?> clients = threads.submit(() -> {
            for (int i = 0; i < requests; i++) {
                intake.take(connection, Frames.of(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData()), 1, () -> {});
            }
        });
        Future<?> handler = threads.submit(() -> {
            HandlerParker parker = new HandlerParker(Thread.currentThread());
            while (served.get() < requests) {
                channel.take(parker).run(RequestLocal.noCaching());
            }
        });
        for (int i = 0; i < 2_000; i++) {
            FakeReference<RequestHandler> present = services.add(bundle, serving, 0, HEARTBEAT);
            registry.remove(present);
        }
        services.add(bundle, serving, 0, HEARTBEAT);
        clients.get(1, TimeUnit.MINUTES);
        handler.get(1, TimeUnit.MINUTES);
        threads.shutdown();

        assertThat(connection.posted)
                .hasSize(requests)
                .allMatch(response -> response.kind() == OutgoingResponse.Kind.NOTHING);
    }

    private void servingStates(ServingState servingState) {
        services.servingStates.replace(Map.of(bundle.id(), servingState));
        registry.refresh();
    }

    private void passMs(long ms) {
        services.nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private void serve(FakeConnection from) {
        intake.take(from, Frames.of(ApiKeys.HEARTBEAT, 4, new HeartbeatRequestData()), 1, () -> {});
        runOne();
    }

    private void runOne() {
        channel.take(new HandlerParker(Thread.currentThread())).run(RequestLocal.noCaching());
    }
}
