package io.gregor.plugins.internal.update;

import io.gregor.internal.transport.RequestGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/** The gate of one role, with at most one request of each API in flight. Owned by the test thread. */
final class FakeGate implements RequestGate {
    /** The APIs whose unanswered requests have lost their connections. */
    final List<ApiKeys> closed = new ArrayList<>();

    boolean keepsDispatch;
    boolean isTrialInFlight;

    private final ScriptedTime time;
    private final Map<ApiKeys, Long> inFlightSinceMs = new EnumMap<>(ApiKeys.class);
    private IntPredicate held = key -> false;

    FakeGate(ScriptedTime time) {
        this.time = time;
    }

    /** The request stays in flight until {@link #respond}. Only a Fetch can be completed early. */
    void receive(ApiKeys api) {
        inFlightSinceMs.put(api, time.elapsedMs());
    }

    void respond(ApiKeys api) {
        inFlightSinceMs.remove(api);
    }

    boolean holds(ApiKeys api) {
        return held.test(api.id);
    }

    @Override
    public void hold(IntPredicate apiKeys) {
        held = apiKeys;
    }

    @Override
    public void keepDispatch() {
        keepsDispatch = true;
    }

    @Override
    public Set<Short> slow(IntPredicate apiKeys, Duration age) {
        return inFlight(
                apiKeys.and(key -> time.elapsedMs() - inFlightSinceMs.get(ApiKeys.forId(key)) > age.toMillis()));
    }

    @Override
    public Set<Short> completeEarly(IntPredicate apiKeys) {
        Set<Short> found = inFlight(apiKeys);
        if (found.contains(ApiKeys.FETCH.id)) {
            respond(ApiKeys.FETCH);
        }
        return found;
    }

    @Override
    public void closeUnanswered(IntPredicate apiKeys) {
        inFlight(apiKeys).forEach(key -> closed.add(ApiKeys.forId(key)));
        closed.forEach(this::respond);
        isTrialInFlight &= !apiKeys.test(TRIAL);
    }

    @Override
    public void open() {
        held = key -> false;
        keepsDispatch = false;
    }

    private Set<Short> inFlight(IntPredicate apiKeys) {
        return inFlightSinceMs.keySet().stream()
                .map(api -> api.id)
                .filter(apiKeys::test)
                .collect(Collectors.toSet());
    }
}
