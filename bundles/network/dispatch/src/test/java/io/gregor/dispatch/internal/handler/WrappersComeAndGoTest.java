package io.gregor.dispatch.internal.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.dispatch.internal.request.ConnectionSource;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.request.OutgoingResponse.Kind;
import io.gregor.testing.FakeBundle;
import io.gregor.testing.FakeReference;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.junit.jupiter.api.Test;

/** Where a request goes while a wrapper, or the handler below it, is replaced, tried or missing. */
class WrappersComeAndGoTest extends PassingFixture {
    private final FakeBundle newStock = new FakeBundle(11, "stock");
    private final FakeBundle newPlugin = new FakeBundle(12, "plugin");

    @Test
    void eachBundleCountsTheRequestUntilItHasResponded() {
        add(stock, 0, held::add);
        add(plugin, 1, request -> request.passOn(HeartbeatResponse.class, response -> held.add(request)));
        heartbeat();
        assertInFlight(1, 1);

        withHeld(last("stock")::handle);
        assertInFlight(1, 0);
        withHeld(last("wrapper")::handle);

        assertInFlight(0, 0);
    }

    @Test
    void newVersionDoesNotPassToItsOldOneEvenUnderAnotherClassName() {
        add(stock, 0, last("stock"));
        add(plugin, 1, wrapper("old"));
        add(newPlugin, 1, Map.of("component.name", "renamed"), wrapper("new"));

        heartbeat();

        assertThat(seen).containsExactly("new", "stock", "new sees NONE");
    }

    @Test
    void drainingVersionSkipsItsSuccessorButNotThePluginsOtherWrapper() {
        add(stock, 0, last("stock"));
        add(plugin, 2, held::add);
        heartbeat();
        add(newPlugin, 2, wrapper("successor"));
        add(newPlugin, 1, Map.of("component.name", "other"), wrapper("other"));
        bundles.servingStates(Map.of(plugin.id(), ServingState.REPLACED));

        withHeld(Request::passOn);

        assertThat(seen).containsExactly("other", "stock", "other sees NONE");
    }

    @Test
    void requestGoesToTheHandlerThatServesWhenItIsPassedOn() {
        add(stock, 0, last("old"));
        add(plugin, 1, held::add);
        heartbeat();
        add(newStock, 0, last("new"));
        bundles.servingStates(Map.of(stock.id(), ServingState.REPLACED));

        withHeld(Request::passOn);

        assertThat(seen).containsExactly("new");
    }

    @Test
    void wrapperOnTrialPassesToTheStockHandler() {
        add(stock, 0, last("stock"));
        add(plugin, 2, wrapper("live"));
        add(newPlugin, 1, wrapper("tried"));
        bundles.servingStates(Map.of(newPlugin.id(), ServingState.trial(100)));

        heartbeat();

        assertThat(seen).containsExactly("tried", "stock", "tried sees NONE");
    }

    @Test
    void trialBelowAWrapperDoesNotBypassItAndFallsBack() {
        add(stock, 0, last("live"));
        add(plugin, 1, wrapper("wrapper"));
        add(newStock, 0, request -> {
            seen.add("tried");
            throw new IllegalStateException("a bug");
        });
        bundles.servingStates(Map.of(newStock.id(), ServingState.trial(100)));

        heartbeat();

        assertThat(seen).containsExactly("wrapper", "tried", "live", "wrapper sees NONE");
    }

    @Test
    void requestIsNotServedTwiceIfAWrapperOnTrialThrowsAfterPassingItOn() {
        add(stock, 0, last("stock"));
        add(plugin, 1, request -> {
            request.passOn();
            throw new IllegalStateException("a bug");
        });
        bundles.servingStates(Map.of(plugin.id(), ServingState.trial(100)));

        heartbeat();

        assertThat(seen).containsExactly("stock");
        assertThat(error()).isEqualTo(Errors.NONE);
    }

    @Test
    void passedRequestWaitsForAHandlerThatHasStopped() {
        heartbeatWhileStockIsStopped();
        add(newPlugin, 1, wrapper("replaced meanwhile"));
        runCallbacks();
        assertThat(connection.posted).isEmpty();

        add(stock, 0, last("back"));
        runCallbacks();

        assertThat(seen).containsExactly("wrapper", "back", "wrapper sees NONE");
    }

    @Test
    void waitForTheNextHandlerEnds() {
        heartbeatWhileStockIsStopped();

        services.nowNs.addAndGet(TimeUnit.SECONDS.toNanos(2));
        services.registry.expireWaits();
        runCallbacks();

        assertThat(posted().kind()).isEqualTo(Kind.CLOSE);
        assertThat(bundles.inFlight(plugin.id())).isZero();
    }

    @Test
    void requestThatIsPassedOnAfterDispatchHasStoppedLosesItsConnection() {
        FakeReference<RequestHandler> stopped = add(stock, 0, last("stock"));
        add(plugin, 1, held::add);
        heartbeat();
        services.registry.suspend();
        services.registry.remove(stopped);

        withHeld(Request::passOn);

        assertThat(posted().kind()).isEqualTo(Kind.CLOSE);
    }

    private void heartbeatWhileStockIsStopped() {
        services.registry.waitTimeoutMs(1_000);
        FakeReference<RequestHandler> stopped = add(stock, 0, last("stock"));
        add(plugin, 1, wrapper("wrapper"));
        services.registry.remove(stopped);
        heartbeat();
        assertThat(services.registry.table().waitingRequests()).isEqualTo(1);
    }

    /** A drain counts these requests, and finds them on their connections to force them. */
    private void assertInFlight(long inPlugin, long inStock) {
        ConnectionSource source = (ConnectionSource) connection.inFlight;
        Map.of(plugin, inPlugin, stock, inStock).forEach((bundle, count) -> {
            assertThat(bundles.inFlight(bundle.id())).isEqualTo(count);
            assertThat(source.isInFlightIn(services.bundles.find(bundle.id()))).isEqualTo(count > 0);
        });
    }
}
