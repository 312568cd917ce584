package io.gregor.plugins.internal.update;

import io.gregor.internal.node.Role;
import io.gregor.internal.transport.RequestGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The time in which bundles with state are away. It makes requests wait, lets those in flight end, and tells when the
 * node is whole again. Owned by one thread at a time.
 */
final class RequestPause {
    /** The longest that clients wait for requests of others, such as a Produce whose follower has stalled. */
    static final long DRAIN_LIMIT_MS = 3_000;

    /** After the limit, the time for each step in which sound requests can still end. */
    private static final long GRACE_MS = 200;

    private static final long POLL_MS = 1;

    private final NodeServices services;
    private final Set<String> offered;
    private final List<String> untakenBefore;

    /** The gates read this, also those of a transport that starts meanwhile. */
    private final Map<Role, IntPredicate> held = new ConcurrentHashMap<>();

    /** Null while heartbeats reach the controller; set when they do again. */
    private @Nullable AtomicBoolean hasEnded;

    /** Notes what the node offers now. */
    RequestPause(NodeServices services) {
        this.services = services;
        this.offered = services.offered();
        this.untakenBefore = services.handover().untaken();
    }

    /**
     * Holds the requests of these steps in addition, and waits until those in flight have ended.
     *
     * @return the API keys of the requests that were still in flight at the limit; the later steps are not held then
     */
    Set<Short> hold(Set<Hold> steps) {
        long endMs = services.nowMs() + DRAIN_LIMIT_MS;
        for (Hold step : new TreeSet<>(steps)) {
            Set<Short> left = drain(step, endMs);
            if (!left.isEmpty()) {
                return left;
            }
        }
        return Set.of();
    }

    /** Like {@link #hold}, but closes the connections whose requests do not end, so that their clients try again. */
    void force(Set<Hold> steps) {
        onEachGate((role, gate) -> gate.hold(heldOf(role))); // so that a next transport inherits later holds too
        if (!hold(steps).isEmpty()) {
            for (Hold step : new TreeSet<>(steps)) {
                if (!drain(step, services.nowMs() + GRACE_MS).isEmpty()) {
                    services.run(RequestGate.class, step.role, gate -> gate.closeUnanswered(step.awaited()));
                }
            }
        }
    }

    /** Notes that no heartbeat reaches this node's controller until {@link #open}. */
    void withoutHeartbeats() {
        if (hasEnded == null) {
            AtomicBoolean end = new AtomicBoolean();
            hasEnded = end;
            ControllerResignation.watch(services, () -> !end.get());
        }
    }

    private Set<Short> drain(Hold step, long endMs) {
        if (step == Hold.CONTROLLER) {
            withoutHeartbeats();
        }
        held.merge(step.role, step.keys, IntPredicate::or);
        return services.call(RequestGate.class, step.role, gate -> {
                    gate.hold(heldOf(step.role));
                    Set<Short> left = gate.completeEarly(step.awaited());
                    while (!left.isEmpty() && services.nowMs() < endMs) {
                        services.time().sleep(POLL_MS);
                        left = gate.completeEarly(step.awaited());
                    }
                    return left;
                })
                .orElse(Set.of());
    }

    private IntPredicate heldOf(Role role) {
        return key -> held.getOrDefault(role, any -> false).test(key);
    }

    /** The state that nobody has taken since the pause began. */
    List<String> untaken() {
        List<String> untaken = new ArrayList<>(services.handover().untaken());
        untaken.removeAll(untakenBefore);
        return untaken;
    }

    /** The services that were offered when the pause began, and are not now. */
    Set<String> missing() {
        Set<String> missing = new TreeSet<>(offered);
        missing.removeAll(services.offered());
        return missing;
    }

    boolean isWhole() {
        return untaken().isEmpty() && missing().isEmpty();
    }

    /** Lets the present dispatch serve until {@link #open}, except for the request with which the node tries itself. */
    void keepDispatch() {
        onEachGate((role, gate) -> gate.keepDispatch());
    }

    /** Closes the connection of a trial without an answer, which would stay in flight for ever. */
    void closeTrial() {
        onEachGate((role, gate) -> gate.closeUnanswered(key -> key == RequestGate.TRIAL));
    }

    /** Lets all requests through. */
    void open() {
        held.clear();
        onEachGate((role, gate) -> gate.open());
        if (hasEnded != null) {
            hasEnded.set(true);
            hasEnded = null;
        }
    }

    private void onEachGate(BiConsumer<Role, RequestGate> call) {
        for (Role role : Role.values()) {
            services.run(RequestGate.class, role, gate -> call.accept(role, gate));
        }
    }
}
