package io.gregor.dispatch.internal.request;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shared: any thread; see {@code claim}. Ensures that a request gets one response, and keeps what metrics and logs
 * report about it. The thread that claimed the request calls {@code record} before it posts the response.
 *
 * <pre>
 *  OPEN ──handler returns without responding──▶ DEFERRED ──claim──▶ CLAIMED
 *  OPEN ──claim──▶ CLAIMED
 * </pre>
 */
public final class ResponseState {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.dispatch.internal.NotedRequest");
    private static final AtomicIntegerFieldUpdater<ResponseState> STATE =
            AtomicIntegerFieldUpdater.newUpdater(ResponseState.class, "state");
    private static final AtomicReferenceFieldUpdater<ResponseState, RequestOwner> OWNER =
            AtomicReferenceFieldUpdater.newUpdater(ResponseState.class, RequestOwner.class, "owner");
    private static final long NS_PER_MS = 1_000_000L;

    private static final int OPEN = 0;
    private static final int DEFERRED = 1;
    private static final int CLAIMED = 2;

    private final DispatchedRequest request;
    private volatile int state;
    private volatile @Nullable RequestOwner owner;
    private @Nullable RequestOwner failedTrial;
    private long handlerStartNs;
    private @Nullable ResponseFilters filters;
    private boolean isFailed;
    private boolean isClosing;
    private volatile boolean isDecidedElsewhere;
    private int successes;
    private int throttleMs;
    private @Nullable Map<Errors, Integer> errors;

    ResponseState(DispatchedRequest request) {
        this.request = request;
    }

    /** Whether a thread has begun to respond. */
    public boolean isClaimed() {
        return state == CLAIMED;
    }

    /** Gives the calling thread the right to respond. Every later call throws {@link IllegalStateException}. */
    public void claim() {
        int before = STATE.getAndSet(this, CLAIMED);
        if (before == CLAIMED) {
            throw new IllegalStateException("the request already has a response: " + request);
        }
        RequestOwner bundle = owner;
        if (before == DEFERRED && bundle != null) {
            bundle.deferredResponseArrived();
        }
    }

    /** Claims a request that has response filters and passes the response to them. */
    void claimAndFilter(PendingResponse response) {
        claim();
        Objects.requireNonNull(filters).respond(response);
    }

    /** A request with response filters was claimed before the filters ran. */
    void claimUnlessFiltered() {
        if (filters == null) {
            claim();
        }
    }

    /** Claims a request that ends without a response, and releases the filters that wait for one. */
    void claimWithoutResponse() {
        claim();
        ResponseFilters waiting = filters;
        if (waiting != null) {
            waiting.release();
        }
    }

    /**
     * Called by the handler thread before it calls a handler of this bundle. Other threads see the owner shortly after.
     *
     * @param nowNs the time, or 0 if it equals {@link RequestTimes#dequeuedNs}
     */
    public void handlerStarts(RequestOwner bundle, long nowNs) {
        handlerStartNs = nowNs;
        OWNER.lazySet(this, bundle);
    }

    /** If the handler has not responded, its bundle counts the request as in flight until it is claimed. */
    public void handlerReturned() {
        RequestOwner bundle = owner;
        if (bundle != null && state == OPEN) {
            bundle.responseDeferred();
            if (!STATE.compareAndSet(this, OPEN, DEFERRED)) {
                bundle.deferredResponseArrived();
            }
        }
    }

    /** The bundle whose handler received the request; null if no handler did. */
    public @Nullable RequestOwner owner() {
        return owner;
    }

    /** Takes the request away from a handler on trial that threw. Called by the handler thread. */
    public void trialFailed() {
        failedTrial = owner;
        owner = null;
    }

    /** The bundle on trial whose handler threw; null if there is none. */
    public @Nullable RequestOwner failedTrial() {
        return failedTrial;
    }

    /** When the handler received the request. */
    public long handlerStartNs() {
        return handlerStartNs == 0 ? request.times().dequeuedNs() : handlerStartNs;
    }

    /** The handler's time begins when the last filter returns, which saves reading the clock again. */
    public void filterReturned(long nowNs) {
        handlerStartNs = nowNs;
    }

    /** Sets the filters that the response must pass, or null for none. Called by the handler thread. */
    public void filters(@Nullable ResponseFilters waiting) {
        filters = waiting;
    }

    /** The filters that the response must pass; null if there are none. */
    public @Nullable ResponseFilters filters() {
        return filters;
    }

    void markFailed() {
        isFailed = true;
    }

    /** Whether the handler threw something other than an {@code ApiException}. */
    public boolean isFailed() {
        return isFailed;
    }

    /** Whether the request ended by closing its connection. */
    public boolean isClosing() {
        return isClosing;
    }

    void markDecidedElsewhere() {
        isDecidedElsewhere = true;
    }

    void record(AbstractResponse response) {
        try {
            int parts = ResponseErrors.successes(response);
            if (parts == ResponseErrors.UNKNOWN) {
                errors = response.errorCounts();
            } else {
                successes = parts;
            }
            recordThrottle(response.throttleTimeMs());
            if (RequestLog.isOn()) {
                request.ensureNotes().response = RequestLog.body(response, request.responseVersion());
            }
            if (AuditLog.isAudited(request.apiKey())) {
                audit(response.errorCounts());
            }
        } catch (RuntimeException fault) {
            logNotRecorded(fault);
        }
    }

    void record(ApiMessage message) {
        try {
            record(request.toResponse(message));
        } catch (RuntimeException fault) {
            logNotRecorded(fault);
        }
    }

    void record(ByteBuffer body, @Nullable Map<Errors, Integer> errorCounts) {
        if (errorCounts == null) {
            successes = 1;
        } else {
            errors = errorCounts;
        }
        if (request.isKafkaApi() && RequestLog.isOn()) {
            request.ensureNotes().response =
                    RequestLog.body(request.context().header.apiKey(), body, request.responseVersion());
        }
        if (AuditLog.isAudited(request.apiKey())) {
            audit(errorCounts == null ? Map.of(Errors.NONE, 1) : errorCounts);
        }
    }

    /** Records the errors, if known, of a request whose connection is closed without a response. */
    void recordClose(@Nullable Map<Errors, Integer> errorCounts) {
        isClosing = true;
        if (errorCounts != null) {
            errors = errorCounts;
            if (AuditLog.isAudited(request.apiKey())) {
                audit(errorCounts);
            }
        }
    }

    void recordThrottle(int throttleTimeMs) {
        throttleMs = Math.max(throttleMs, throttleTimeMs);
    }

    private void audit(Map<Errors, Integer> errorCounts) {
        AbstractRequest body = request.parsedBody();
        if (body != null) {
            AuditLog.write(request.context(), body, request.isEmbedded(), isDecidedElsewhere, errorCounts);
        }
    }

    private void logNotRecorded(RuntimeException fault) {
        LOGGER.error("response is sent but could not be recorded in the metrics: {}", request, fault);
    }

    /** The number of error-free parts of the response that {@link #errors} does not include. */
    public int successes() {
        return successes;
    }

    /** The error counts of the response; null if they were not computed. */
    public @Nullable Map<Errors, Integer> errors() {
        return errors;
    }

    /** How long the client is throttled for this request. */
    public long throttleNs() {
        return throttleMs * NS_PER_MS;
    }
}
