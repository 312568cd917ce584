package io.gregor.plugins.internal.switching;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.ServingBundles;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.testing.Fake;
import io.gregor.testing.Handovers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.Version;

class ReplacedPluginDrainerTest {
    private static final long SWAP_TIMEOUT_MS = 10_000;

    private long inFlight;
    private long nowNs;
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private final PluginCalls plugins = new PluginCalls(PluginCalls.LIMIT);
    private final RoleServingStates servingStates =
            new RoleServingStates(PluginsState.empty().bound());
    private final ReplacedPluginDrainer drainer = new ReplacedPluginDrainer(
            servingStates,
            new ActivatedServices(plugins, new HashMap<>()),
            new BundleInstaller(Handovers.ofStoppingNode(), plugins, PluginsState.empty()),
            Fake.of(Time.class, (proxy, method, arguments) -> nowNs),
            () -> SWAP_TIMEOUT_MS);

    @BeforeEach
    void serve() {
        servingStates.add(
                Role.BROKER, Fake.of(ServingBundles.class, (proxy, method, arguments) -> serving(method.getName())));
    }

    @Test
    void stopsADrainedBundleOnTheSecondPoll() {
        drainer.add(stock());

        assertThat(drainer.poll()).isEqualTo(20);
        assertThat(calls).doesNotContainKey("stop");

        assertThat(drainer.poll()).isEqualTo(ReplacedPluginDrainer.NEVER);
        assertThat(calls).containsEntry("stop", 1);
    }

    @Test
    void forcesCompletionEverySecondAfterTheTimeoutAndStopsOnlyWhenDrained() {
        inFlight = 1;
        drainer.add(stock());
        assertThat(drainer.poll()).isEqualTo(20);
        passMs(SWAP_TIMEOUT_MS - 1);
        assertThat(drainer.poll()).isEqualTo(20);
        assertThat(calls).doesNotContainKey("forceComplete");

        passMs(1);
        assertThat(drainer.poll()).isEqualTo(1_000);
        assertThat(drainer.poll()).isEqualTo(1_000);
        assertThat(calls).containsEntry("forceComplete", 2).doesNotContainKey("stop");

        inFlight = 0;
        assertThat(drainer.poll()).isEqualTo(ReplacedPluginDrainer.NEVER);
        assertThat(calls).containsEntry("stop", 1);
    }

    @Test
    void stoppedBundleLosesItsServingState() {
        servingStates.update(Map.of(7L, ServingState.REPLACED));

        drainer.stopNow(stock());

        assertThat(servingStates.of(7)).isEqualTo(ServingState.LIVE);
    }

    @Test
    void bundleWhoseStopDoesNotReturnStaysOutOfService() {
        CountDownLatch mayStop = new CountDownLatch(1);
        PluginCalls impatient = new PluginCalls(Duration.ofMillis(1));
        ReplacedPluginDrainer hasty = new ReplacedPluginDrainer(
                servingStates,
                new ActivatedServices(impatient, new HashMap<>()),
                new BundleInstaller(Handovers.ofStoppingNode(), impatient, PluginsState.empty()),
                Time.SYSTEM,
                () -> SWAP_TIMEOUT_MS);
        PluginBundle hanging = stock(mayStop);
        servingStates.update(Map.of(7L, ServingState.STAGED));

        hasty.stopNow(hanging);
        mayStop.countDown();

        assertThat(servingStates.of(7)).isEqualTo(ServingState.STAGED);
    }

    private void passMs(long ms) {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    private Object serving(String method) {
        calls.merge(method, 1, Integer::sum);
        return switch (method) {
            case "inFlight" -> inFlight;
            case "equals" -> true;
            case "hashCode" -> 1;
            default -> null;
        };
    }

    private PluginBundle stock() {
        return stock(new CountDownLatch(0));
    }

    private PluginBundle stock(CountDownLatch mayStop) {
        return PluginBundle.ofStock(Fake.of(Bundle.class, (proxy, method, arguments) -> {
            calls.merge(method.getName(), 1, Integer::sum);
            return switch (method.getName()) {
                case "getBundleId" -> 7L;
                case "getVersion" -> new Version(1, 0, 0);
                case "getSymbolicName", "getLocation" -> "io.gregor.handlers-data";
                case "stop" -> {
                    mayStop.await();
                    yield null;
                }
                default -> throw Fake.unexpected(method.getName());
            };
        }));
    }
}
