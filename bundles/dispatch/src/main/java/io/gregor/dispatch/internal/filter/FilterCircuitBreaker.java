package io.gregor.dispatch.internal.filter;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.dispatch.internal.request.NewApiKeys;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts a filter's faults, takes the filter out of service after too many, and logs why. Shared: any thread; see
 * {@code reason}.
 *
 * <pre>
 *  IN ──(too many faults, call abandoned, activation failed)──▶ OUT ──(reset)──▶ IN
 *  A filter with invalid properties starts OUT and cannot be reset.
 * </pre>
 */
final class FilterCircuitBreaker {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.dispatch.internal.FilterGuard");

    /** The minimum time between two log lines about faults. */
    private static final Duration LOG_PAUSE = Duration.ofSeconds(10);

    private final String title;
    private final FilterSettings settings;
    private final LongSupplier clockNs;

    @GuardedBy("this")
    private final FaultWindow window;

    @GuardedBy("this")
    private long nextLineNs;

    @GuardedBy("this")
    private int notLogged;

    @GuardedBy("this")
    private long lastSlowEndNs;

    private volatile @Nullable String reason;

    /** @param title the filter's name and bundle, for the log */
    FilterCircuitBreaker(String title, FilterSettings settings, LongSupplier clockNs) {
        this.title = title;
        this.settings = settings;
        this.clockNs = clockNs;
        this.window = new FaultWindow(
                settings.budget().faults(), settings.budget().window().toNanos());
        this.nextLineNs = clockNs.getAsLong();
        this.lastSlowEndNs = nextLineNs;
        if (!settings.wrong().isEmpty()) {
            reason = settings.wrong();
            LOGGER.warn(
                    "filter is out, {}: {} {}; correct its service properties and replace its bundle",
                    consequence(),
                    title,
                    settings.wrong());
        }
    }

    /** Why the filter is out of service; null if it is in service. */
    @Nullable
    String reason() {
        return reason;
    }

    /** Records a slow call. Those that overlap are one fault, because a pause of the process delays them all. */
    void slowCall(short apiKey, long callNs, String what) {
        long nowNs = clockNs.getAsLong();
        synchronized (this) {
            if (nowNs - lastSlowEndNs < callNs) {
                return;
            }
            lastSlowEndNs = nowNs;
        }
        fault(apiKey, what);
    }

    /** Records a fault, and trips if it reaches the limit. */
    void fault(short apiKey, String what) {
        long nowNs = clockNs.getAsLong();
        boolean isTooMany;
        boolean isLogged;
        int left;
        int before;
        synchronized (this) {
            isTooMany = window.add(nowNs);
            left = settings.budget().faults() - window.count(nowNs);
            isLogged = !isTooMany && nowNs - nextLineNs >= 0;
            before = notLogged;
            notLogged = isLogged ? 0 : notLogged + 1;
            nextLineNs = isLogged ? nowNs + LOG_PAUSE.toNanos() : nextLineNs;
        }
        if (isTooMany) {
            trip(apiKey, tooMany(what));
        } else if (isLogged) {
            LOGGER.warn(
                    "filter fault, {} more disable the filter: {} apiKey={} {}; notLogged={}; fix it or raise its budget",
                    left,
                    title,
                    name(apiKey),
                    what,
                    before);
        }
    }

    private String tooMany(String what) {
        return what + ", the last of " + settings.budget().faults() + " faults within " + FilterProperties.WINDOW + "="
                + settings.budget().window().toMillis();
    }

    /** Takes the filter out of service at once. */
    void trip(short apiKey, String why) {
        synchronized (this) {
            if (reason != null) {
                return;
            }
            reason = why;
        }
        LOGGER.error(
                "filter is out, {}: {} apiKey={} reason: {}; replace or restart its bundle, or try it again with"
                        + " filter:reset",
                consequence(),
                title,
                name(apiKey),
                why);
    }

    /**
     * Puts the filter back into service and clears its faults. Returns false if it was in service or has invalid
     * properties.
     */
    boolean tryAgain() {
        synchronized (this) {
            if (reason == null || !settings.wrong().isEmpty()) {
                return false;
            }
            window.clear();
            reason = null;
        }
        LOGGER.info("filter is tried again: {}", title);
        return true;
    }

    private String consequence() {
        return settings.isClosed() ? "its requests are refused" : "requests pass without it";
    }

    private static String name(short apiKey) {
        return apiKey < NewApiKeys.FIRST && ApiKeys.hasId(apiKey) ? ApiKeys.forId(apiKey).name : Short.toString(apiKey);
    }
}
