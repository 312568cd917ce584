package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.internal.request.Metered;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.jspecify.annotations.Nullable;

/** Applies the produce and fetch byte-rate quotas (KIP-13, KIP-219). Stateless. Shared: any thread. */
public final class ByteQuotas {
    private ByteQuotas() {}

    /**
     * Records the size of a Produce request, even if nothing was appended. Throttles a client that exceeds its quota.
     */
    public static void recordProduce(@Nullable ClientQuotas quotas, Request request) {
        if (quotas != null && quotas.limits(ClientQuotaType.PRODUCE) && request instanceof Metered metered) {
            int throttleTimeMs = quotas.record(
                    ClientQuotaType.PRODUCE, request.context(), metered.sizeInBytes(), Time.SYSTEM.milliseconds());
            metered.throttle(ClientQuotaType.PRODUCE, throttleTimeMs);
        }
    }

    /** The maximum bytes for one fetch. A larger response would exceed the quota even without earlier traffic. */
    public static int maxFetchBytes(@Nullable ClientQuotas quotas, RequestContext context) {
        return quotas == null || !quotas.limits(ClientQuotaType.FETCH)
                ? Integer.MAX_VALUE
                : (int) Math.min(Integer.MAX_VALUE, quotas.maxValueInWindow(ClientQuotaType.FETCH, context));
    }

    /**
     * Records the size of a Fetch response and the time of its request. If either exceeds its quota, the bytes are
     * unrecorded, because they will not be sent.
     *
     * @return the throttle time in milliseconds, to be sent in an empty response; 0 if the records may be sent
     */
    public static int recordFetch(@Nullable ClientQuotas quotas, Request request, int bytes) {
        if (quotas == null || !(request instanceof Metered metered)) {
            return 0;
        }
        int timeThrottleMs = metered.recordTime();
        long nowMs = Time.SYSTEM.milliseconds();
        int bytesThrottleMs = quotas.record(ClientQuotaType.FETCH, request.context(), bytes, nowMs);
        if (timeThrottleMs > 0 || bytesThrottleMs > 0) {
            quotas.unrecord(ClientQuotaType.FETCH, request.context(), bytes, nowMs);
            metered.throttle(ClientQuotaType.FETCH, bytesThrottleMs);
        }
        return Math.max(timeThrottleMs, bytesThrottleMs);
    }

    /** Records the size of a ShareFetch response. Throttles a member that exceeds its quota. */
    public static void recordShareFetch(@Nullable ClientQuotas quotas, Request request, AbstractResponse response) {
        if (quotas != null && quotas.limits(ClientQuotaType.FETCH) && request instanceof Metered metered) {
            int bytes = response.data()
                    .size(new ObjectSerializationCache(), request.context().apiVersion());
            int throttleTimeMs =
                    quotas.record(ClientQuotaType.FETCH, request.context(), bytes, Time.SYSTEM.milliseconds());
            metered.throttle(ClientQuotaType.FETCH, throttleTimeMs);
        }
    }
}
