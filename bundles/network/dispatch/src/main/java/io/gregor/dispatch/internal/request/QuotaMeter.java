package io.gregor.dispatch.internal.request;

import io.gregor.internal.cluster.Peers;
import io.gregor.internal.quota.ClientQuotas;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.ThrottleCallback;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests of one role against the request quota (KIP-124). Shared: any thread. Records nothing without a
 * quota or without the quota service. As in Kafka, requests between nodes are exempt.
 */
public final class QuotaMeter {
    /** The quota's unit: one percent of a second of thread time. */
    private static final double NS_PER_UNIT = TimeUnit.SECONDS.toNanos(1) / 100.0;

    private static final ApiKeys[] EXEMPT = {ApiKeys.WRITE_TXN_MARKERS, ApiKeys.ALTER_PARTITION};

    /** The quorum's APIs. A broker forwards some of them for clients, and charges the client itself. */
    private static final ApiKeys[] EXEMPT_AT_CONTROLLERS = {
        ApiKeys.FETCH,
        ApiKeys.FETCH_SNAPSHOT,
        ApiKeys.VOTE,
        ApiKeys.BEGIN_QUORUM_EPOCH,
        ApiKeys.END_QUORUM_EPOCH,
        ApiKeys.DESCRIBE_QUORUM,
        ApiKeys.ADD_RAFT_VOTER,
        ApiKeys.REMOVE_RAFT_VOTER,
        ApiKeys.UPDATE_RAFT_VOTER
    };

    private final BitSet exempt = new BitSet();
    private final Time time;
    private volatile @Nullable ClientQuotas quotas;

    public QuotaMeter(boolean isController) {
        this(isController, Time.SYSTEM);
    }

    QuotaMeter(boolean isController, Time time) {
        this.time = time;
        exempt.set(Peers.API_KEY);
        for (ApiKeys api : EXEMPT) {
            exempt.set(api.id);
        }
        if (isController) {
            for (ApiKeys api : EXEMPT_AT_CONTROLLERS) {
                exempt.set(api.id);
            }
        }
    }

    /** Sets the quota service. */
    public void quotas(ClientQuotas next) {
        quotas = next;
    }

    /** Clears the quota service, unless another one has replaced it. */
    public void without(ClientQuotas gone) {
        if (quotas == gone) {
            quotas = null;
        }
    }

    /** Whether a request quota is configured, or a plugin throttles some request. */
    boolean isOn() {
        ClientQuotas current = quotas;
        return current != null && (current.limits(ClientQuotaType.REQUEST) || current.hasDemands());
    }

    /** Takes the throttle time that plugins have demanded for a request, in milliseconds. */
    int takeDemand(DispatchedRequest request) {
        ClientQuotas current = quotas;
        int timeMs = current == null ? 0 : current.takeDemand(request.context());
        return isExempt(request) ? 0 : timeMs;
    }

    /** Records a request's handler thread time. Returns the throttle time in milliseconds. */
    int record(DispatchedRequest request, long threadNs) {
        ClientQuotas current = quotas;
        if (current == null) {
            return 0;
        }
        if (isExempt(request)) {
            current.recordExempt(threadNs / NS_PER_UNIT);
            return 0;
        }
        return current.record(ClientQuotaType.REQUEST, request.context(), threadNs / NS_PER_UNIT, time.milliseconds());
    }

    /** Records a request's network thread time. A client that exceeds its quota is throttled on its next request. */
    void recordNetwork(DispatchedRequest request, long networkNs) {
        ClientQuotas current = quotas;
        if (current == null) {
            return;
        }
        if (isExempt(request)) {
            current.recordExempt(networkNs / NS_PER_UNIT);
        } else {
            current.recordNoThrottle(ClientQuotaType.REQUEST, request.context(), networkNs / NS_PER_UNIT);
        }
    }

    /** Records the time of a request without a response as exempt. */
    void recordExempt(long threadNs) {
        ClientQuotas current = quotas;
        if (current != null) {
            current.recordExempt(threadNs / NS_PER_UNIT);
        }
    }

    /** Throttles a client. */
    void throttle(ClientQuotaType type, RequestContext context, int throttleTimeMs, ThrottleCallback callback) {
        ClientQuotas current = quotas;
        if (current != null) {
            current.throttle(type, context, throttleTimeMs, callback);
        }
    }

    private boolean isExempt(DispatchedRequest request) {
        return exempt.get(request.apiKey())
                || (request.parsedBody() instanceof FetchRequest fetch && fetch.isFromFollower());
    }
}
