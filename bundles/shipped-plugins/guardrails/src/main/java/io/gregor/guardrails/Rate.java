package io.gregor.guardrails;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Allows each client so many events in a period, also all at once. Shared: any thread. */
final class Rate {
    /** Clients give up on a request after 10 to 30 seconds. */
    static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int CLIENTS = 5_000;

    private final long periodNs;
    private final long intervalNs;

    /** When each client will have paid for its events. */
    private final Recent<String, Long> paidAtNs = new Recent<>(CLIENTS);

    Rate(long events, Duration period) {
        periodNs = period.toNanos();
        intervalNs = periodNs / events;
    }

    long intervalNs() {
        return intervalNs;
    }

    /** Counts an event, and returns how long it must wait. */
    synchronized long delayNs(String client, long nowNs) {
        long debtNs = Math.min(
                periodNs + MAX_DELAY_NS,
                Math.max(0, Objects.requireNonNullElse(paidAtNs.get(client), nowNs) - nowNs) + intervalNs);
        paidAtNs.put(client, nowNs + debtNs);
        return Math.max(0, debtNs - periodNs);
    }
}
