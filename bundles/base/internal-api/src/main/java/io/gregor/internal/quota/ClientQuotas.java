package io.gregor.internal.quota;

import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.ControllerMutationQuota;
import org.apache.kafka.server.quota.ThrottleCallback;

/**
 * The quotas of users and client ids in one role of the node (KIP-13, KIP-55, KIP-124, KIP-599), kept up to date with
 * the metadata. A service with the property {@code role}. Shared: any thread; nothing blocks.
 *
 * <p>Values are bytes for {@code PRODUCE} and {@code FETCH}, hundredths of a second of thread time for {@code REQUEST},
 * and partitions for {@code CONTROLLER_MUTATION}. Throttle times are milliseconds, 0 or more.
 */
public interface ClientQuotas {
    /** Whether any quota of this type is set. Without one, the other methods measure nothing and return at once. */
    boolean limits(ClientQuotaType type);

    /**
     * Records a client's usage, if any quota of this type is set.
     *
     * @param nowMs wall-clock time
     * @return the throttle time; 0 while the client is within its quota
     */
    int record(ClientQuotaType type, RequestContext who, double value, long nowMs);

    /** Records a client's usage without checking its quota. Any excess throttles its next request. */
    void recordNoThrottle(ClientQuotaType type, RequestContext who, double value);

    /** Undoes the {@link #record} call with the same time, because the client does not receive the data. */
    void unrecord(ClientQuotaType type, RequestContext who, double value, long nowMs);

    /** Records the thread time of a request that is exempt from quotas, in hundredths of a second. */
    void recordExempt(double value);

    /**
     * Returns the largest value that fits into the client's quota window; recording more always throttles. Returns
     * {@code Double.MAX_VALUE} without a quota.
     */
    double maxValueInWindow(ClientQuotaType type, RequestContext who);

    /**
     * Returns the quota for the partitions that a request creates or deletes (KIP-599).
     *
     * @param strictSince the first request version in which an excess is refused with
     *     {@code THROTTLING_QUOTA_EXCEEDED}; older versions succeed and the client is throttled
     */
    ControllerMutationQuota mutations(RequestContext who, int strictSince);

    /**
     * Throttles a client. Throttling starts before this method returns. It ends when the time is over, when the
     * client's quota is raised or removed, or when this service stops.
     *
     * @param type the quota whose throttle-time metric records it
     * @param throttleTimeMs how long; 0 does nothing
     * @param callback notified once of the start and once of the end
     */
    void throttle(ClientQuotaType type, RequestContext who, int throttleTimeMs, ThrottleCallback callback);

    /** Notes that a plugin throttles the client of the request with this very context. The longest time counts. */
    default void demand(RequestContext request, int throttleTimeMs) {}

    /** Whether {@link #takeDemand} may return a time for some request. */
    default boolean hasDemands() {
        return false;
    }

    /** Returns and forgets the time that was demanded for a request; 0 if none was. */
    default int takeDemand(RequestContext request) {
        return 0;
    }
}
