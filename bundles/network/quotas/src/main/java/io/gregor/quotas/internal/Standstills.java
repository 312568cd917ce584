package io.gregor.quotas.internal;

import static io.gregor.shared.outcome.FailingClients.shown;
import static io.gregor.shared.outcome.FailingClients.subjectPart;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.status.Condition;
import io.gregor.internal.status.Onset;
import io.gregor.internal.status.StatusSource;
import io.gregor.shared.outcome.FailingClients;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.config.QuotaConfig;
import org.apache.kafka.server.quota.ClientQuotaType;

/**
 * Reports the clients that a byte rate stops, instead of slowing them down. Shared: any thread; only such a client takes
 * the lock.
 */
final class Standstills implements StatusSource {
    /** The default {@code request.timeout.ms}. A producer's requests time out behind a throttle of this length. */
    static final int LONG_THROTTLE_MS = 30_000;

    /** A client has this long after a throttle to run into the next one. */
    static final long GRACE_MS = 30_000;

    /** A throttle can last for days, and the broker does not see its client leave. */
    static final long LONGEST_MS = 600_000;

    static final int MOST_OF_A_USER = 10;

    /** A change of a quota counts as the cause if the client stands still within this time. */
    private static final long CAUSE_MS = 300_000;

    private final ToDoubleFunction<Client> bounds;
    private final Time time;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Map<Client, Standstill> all = new LinkedHashMap<>();

    /** A client as a quota sees it. */
    record Client(ClientQuotaType type, KafkaPrincipal user, String id) {}

    private enum State {
        STOPPED,
        /** Its quota has been raised since. */
        RELEASED,
        /** The raised quota stops it too. That change is not the cause, and its undo would not help. */
        STOPPED_AGAIN
    }

    private record Standstill(State state, double bound, long sinceMs, long untilMs) {}

    /** {@code bounds} returns the present quota of a client, and may call a plugin. */
    Standstills(ToDoubleFunction<Client> bounds, Time time) {
        this.bounds = bounds;
        this.time = time;
    }

    /** Notes that a client stands still for this time. One without a quota is throttled by a plugin, which reports it. */
    void add(Client client, long forMs) {
        double bound = bounds.applyAsDouble(client);
        if (bound >= (double) Long.MAX_VALUE) {
            return;
        }
        long nowMs = time.milliseconds();
        long untilMs = nowMs + Math.min(forMs, LONGEST_MS) + GRACE_MS;
        synchronized (lock) {
            dropEnded(nowMs);
            Standstill earlier = all.get(client);
            if (earlier != null && bound >= earlier.bound()) {
                State state = earlier.state() == State.STOPPED ? State.STOPPED : State.STOPPED_AGAIN;
                all.put(client, new Standstill(state, bound, earlier.sinceMs(), untilMs));
            } else if (earlier != null || hasRoomFor(client.user())) {
                all.put(client, new Standstill(State.STOPPED, bound, nowMs, untilMs));
            }
        }
    }

    @GuardedBy("lock")
    private boolean hasRoomFor(KafkaPrincipal user) {
        return all.size() < FailingClients.MOST_LINES
                && all.keySet().stream().filter(one -> one.user().equals(user)).count() < MOST_OF_A_USER;
    }

    @GuardedBy("lock")
    private void dropEnded(long nowMs) {
        all.values().removeIf(one -> one.untilMs() <= nowMs);
    }

    /** Ends the standstills of the clients whose quota was raised or removed. */
    void releaseRaised() {
        current().forEach((client, one) -> {
            double bound = bounds.applyAsDouble(client);
            if (bound > one.bound()) {
                synchronized (lock) {
                    all.replace(client, one, new Standstill(State.RELEASED, bound, one.sinceMs(), one.untilMs()));
                }
            }
        });
    }

    private Map<Client, Standstill> current() {
        long nowMs = time.milliseconds();
        synchronized (lock) {
            dropEnded(nowMs);
            return new LinkedHashMap<>(all);
        }
    }

    @Override
    public List<Condition> conditions() {
        return current().entrySet().stream()
                .filter(one -> one.getValue().state() != State.RELEASED)
                .map(one -> condition(one.getKey(), one.getValue()))
                .toList();
    }

    private Condition condition(Client client, Standstill standstill) {
        String key = client.type() == ClientQuotaType.PRODUCE
                ? QuotaConfig.PRODUCER_BYTE_RATE_OVERRIDE_CONFIG
                : QuotaConfig.CONSUMER_BYTE_RATE_OVERRIDE_CONFIG;
        String user = client.user().toString();
        Condition condition = Condition.of(
                FailingClients.level(time.milliseconds() - standstill.sinceMs()),
                "throttled",
                shown(client.id()),
                key + " stops client.id=" + shown(client.id()) + " of " + shown(user),
                "client:explain " + Condition.word(client.id().matches("\\w[\\w.-]{0,99}") ? client.id() : user));
        String quotas = "quota/(client-id=(<default>|" + subjectPart(client.id()) + ")/)?(user=(<default>|"
                + subjectPart(client.user().getName()) + ")/)?" + key;
        return standstill.state() == State.STOPPED
                ? condition.withOnset(new Onset(standstill.sinceMs() - CAUSE_MS, standstill.sinceMs(), List.of(quotas)))
                : condition;
    }
}
