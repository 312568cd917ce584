package io.gregor.plugins.internal.update;

import io.gregor.internal.transport.RequestGate;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Begins a pause at a moment at which the requests in flight can end. While a follower stalls, they wait until it leaves
 * the ISR, and all other clients would wait with them. Owned by the deployer thread.
 */
record PauseStarter(NodeServices services, NewBundles bundles, Consumer<String> progress) {
    /** With the default {@code replica.lag.time.max.ms}, a stalled follower leaves the ISR within 45 s. */
    static final long LIMIT_MS = 50_000;

    private static final Duration SLOW = Duration.ofMillis(500);

    /** Returns when the steps are held and drained, with the time at which requests began to wait. */
    long begin(RequestPause pause, Set<Hold> steps) throws RefusedChangeException {
        long endMs = services.nowMs() + LIMIT_MS;
        Set<Short> suspects = Set.of(ApiKeys.PRODUCE.id);
        while (true) {
            awaitNoneSlow(steps, suspects, endMs);
            long beganMs = services.nowMs();
            suspects = pause.hold(steps);
            if (suspects.isEmpty()) {
                return beganMs;
            }
            pause.open();
            if (services.nowMs() >= endMs) {
                throw new RefusedChangeException(
                        "requests in flight do not end: apis=" + names(suspects) + " waitedMs=" + LIMIT_MS,
                        "update again when all replicas are in sync");
            }
        }
    }

    private void awaitNoneSlow(Set<Hold> steps, Set<Short> keys, long endMs) throws RefusedChangeException {
        for (Set<Short> slow = slow(steps, keys);
                !slow.isEmpty() && services.nowMs() < endMs;
                slow = slow(steps, keys)) {
            progress.accept("waiting for slow requests to end: apis=" + names(slow));
            bundles.pause();
        }
    }

    private Set<Short> slow(Set<Hold> steps, Set<Short> keys) {
        Set<Short> slow = new TreeSet<>();
        for (Hold step : steps) {
            IntPredicate awaited = step.awaited().and(key -> keys.contains((short) key));
            services.run(RequestGate.class, step.role, gate -> slow.addAll(gate.slow(awaited, SLOW)));
        }
        return slow;
    }

    private static String names(Set<Short> keys) {
        return keys.stream()
                .map(key -> ApiKeys.hasId(key) ? ApiKeys.forId(key).name : key.toString())
                .collect(Collectors.joining(","));
    }
}
