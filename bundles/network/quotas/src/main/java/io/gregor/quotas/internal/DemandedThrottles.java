package io.gregor.quotas.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.common.requests.RequestContext;

/**
 * The throttle times that plugins demand for requests in flight. An entry that is never taken ends with its request's
 * context. Shared: any thread; there is no lock to take while it is empty.
 */
final class DemandedThrottles {
    @GuardedBy("this")
    private final Map<RequestContext, Integer> timesMs = new WeakHashMap<>();

    private volatile boolean hasAny;

    boolean hasAny() {
        return hasAny;
    }

    synchronized void add(RequestContext request, int timeMs) {
        timesMs.merge(request, timeMs, Math::max);
        hasAny = true;
    }

    int take(RequestContext request) {
        if (!hasAny) {
            return 0;
        }
        synchronized (this) {
            Integer timeMs = timesMs.remove(request);
            hasAny = !timesMs.isEmpty();
            return timeMs == null ? 0 : timeMs;
        }
    }
}
