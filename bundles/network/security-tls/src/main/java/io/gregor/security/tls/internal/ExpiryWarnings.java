package io.gregor.security.tls.internal;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns 30, 14, 7, 3 and 1 days before a certificate expires, and daily after that. Owned by the store thread. */
final class ExpiryWarnings {
    private static final Logger LOGGER = LoggerFactory.getLogger(ExpiryWarnings.class);
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final int[] STEPS_DAYS = {0, 1, 3, 7, 14, 30};

    /**
     * The last warning about a store.
     *
     * @param serial of the certificate that expires first
     */
    private record Warning(String serial, int stepDays, long atMs) {}

    private Map<String, Warning> warned = new HashMap<>();

    /** Logs the warnings that are due and returns their number. */
    int check(Collection<TlsLayer> layers, long nowMs) {
        Map<String, Warning> next = new HashMap<>();
        int warnings = 0;
        for (TlsLayer layer : layers) {
            for (StoreKind kind : StoreKind.values()) {
                warnings += check(layer, kind, nowMs, next);
            }
        }
        warned = next;
        return warnings;
    }

    private int check(TlsLayer layer, StoreKind kind, long nowMs, Map<String, Warning> next) {
        StoredCertificate first = layer.stores().firstToExpire(kind).orElse(null);
        int stepDays = first == null ? -1 : stepDays(first.notAfterMs() - nowMs);
        if (first == null || stepDays < 0) {
            return 0;
        }
        String store = layer.listener() + " " + kind.tag();
        Warning before = warned.get(store);
        if (before != null && !isDue(before, first, stepDays, nowMs)) {
            next.put(store, before);
            return 0;
        }
        next.put(store, new Warning(first.serial(), stepDays, nowMs));
        LOGGER.warn(
                "certificate {}: listener={} store={} alias={} subject=\"{}\" notAfter={} source={}",
                stepDays == 0 ? "has expired" : "expires within " + stepDays + " days",
                layer.listener(),
                kind.title(),
                first.alias(),
                first.subject(),
                Instant.ofEpochMilli(first.notAfterMs()),
                kind.source(layer.stores().settings()));
        return 1;
    }

    private static boolean isDue(Warning before, StoredCertificate first, int stepDays, long nowMs) {
        return !before.serial().equals(first.serial())
                || before.stepDays() != stepDays
                || (stepDays == 0 && nowMs - before.atMs() >= DAY_MS);
    }

    /** The smallest threshold in days that covers the remaining time; 0 if expired, -1 if more than 30 days remain. */
    static int stepDays(long leftMs) {
        for (int stepDays : STEPS_DAYS) {
            if (leftMs <= stepDays * DAY_MS) {
                return stepDays;
            }
        }
        return -1;
    }
}
