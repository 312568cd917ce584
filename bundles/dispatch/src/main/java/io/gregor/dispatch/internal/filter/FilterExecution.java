package io.gregor.dispatch.internal.filter;

import io.gregor.api.RequestFilter;
import io.gregor.api.TopicNames;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.PendingResponse;
import io.gregor.dispatch.internal.request.ResponseFilters;
import java.util.Arrays;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one request and its response through the filters. Handed from handler thread to handler thread with the request.
 * If a thread hangs in a filter, the watchdog takes the execution over.
 */
final class FilterExecution implements ResponseFilters {
    /** The outcome of one filter for a request. */
    private enum Step {
        /** The request continues to the next filter. */
        CONTINUE,
        /** The filter responded or refused, or the watchdog abandoned the call. */
        ENDED,
        /** The filter is no longer used, so the chain has changed. */
        CHANGED
    }

    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.dispatch.internal.FilterPass");

    /** The attachment that marks a bypassed filter. */
    private static final Object BYPASSED = new Object();

    private final DispatchedRequest request;
    private final FilterWatchdog watchdog;
    private final TopicNames topics;
    private BoundFilter[] filters;
    private @Nullable Object[] attachments;
    private int count;
    private boolean awaitsResponse;
    private @Nullable Thread worker;

    FilterExecution(DispatchedRequest request, FilterWatchdog watchdog, TopicNames topics, int filters) {
        this.request = request;
        this.watchdog = watchdog;
        this.topics = topics;
        this.filters = new BoundFilter[filters];
        this.attachments = new Object[filters];
    }

    short apiKey() {
        return request.apiKey();
    }

    /** Runs the chain on the request. Returns true if the request continues to its handler. */
    boolean run(FilterChain first) {
        worker = Thread.currentThread();
        request.response().filters(this);
        CurrentFilterCall slot = watchdog.slot();
        FilterChain chain = first;
        int at = 0;
        while (chain != null && at < chain.size()) {
            BoundFilter filter = chain.covering(at++, request.context());
            Step step = filter == null || has(filter) ? Step.CONTINUE : see(filter, slot);
            if (step == Step.ENDED) {
                return false;
            }
            if (step == Step.CHANGED) {
                chain = chain.current();
                at = 0;
            }
        }
        if (!awaitsResponse) {
            request.response().filters(null);
        }
        return true;
    }

    private boolean has(BoundFilter filter) {
        for (int i = 0; i < count; i++) {
            if (filters[i] == filter) {
                return true;
            }
        }
        return false;
    }

    private Step see(BoundFilter filter, CurrentFilterCall slot) {
        RequestFilter object = filter.circuitBreaker().reason() == null ? filter.filter(apiKey()) : null;
        if (object == null) {
            return filter.isUsed() ? bypass(filter, "is out") : Step.CHANGED;
        }
        int at = add(filter);
        if (filter.seesRequests()) {
            slot.begin(filter, this, at);
        }
        if (!filter.isUsed()) {
            return filter.seesRequests() && !slot.end() ? Step.ENDED : removeLast(Step.CHANGED);
        }
        if (!filter.seesRequests()) {
            return Step.CONTINUE;
        }
        watchdog.begun();
        return call(filter, object, slot, at);
    }

    private Step call(BoundFilter filter, RequestFilter object, CurrentFilterCall slot, int at) {
        RequestCall call = new RequestCall(request, topics);
        Throwable thrown = null;
        try {
            object.filterRequest(call);
        } catch (Throwable fault) {
            thrown = fault;
        }
        if (!slot.end()) {
            return Step.ENDED;
        }
        request.response().filterReturned(slot.endNs());
        filter.recordCall(apiKey(), slot.callNs(), slot.callBytes(), thrown);
        if (thrown != null) {
            removeLast(Step.CONTINUE);
            return bypass(filter, "failed");
        }
        attachments[at] = call.attachment();
        PendingResponse response = call.apply(filter.settings().isClosed());
        if (response == null) {
            return Step.CONTINUE;
        }
        end(response);
        return Step.ENDED;
    }

    /** Skips a filter that cannot do its work, or refuses the request if the filter fails closed. */
    private Step bypass(BoundFilter filter, String why) {
        if (filter.settings().isClosed()) {
            end(closed(filter, why));
            return Step.ENDED;
        }
        int at = count;
        grow();
        filters[at] = filter;
        attachments[at] = BYPASSED;
        count++;
        return Step.CONTINUE;
    }

    /** Clients retry after a closed connection, and a trial that fails is over by then. */
    private PendingResponse closed(BoundFilter filter, String why) {
        if (filter.isOnTrial()) {
            return PendingResponse.closing();
        }
        return PendingResponse.refusal(
                request, Errors.POLICY_VIOLATION, "a filter of this request " + why + ": " + filter.name());
    }

    private int add(BoundFilter filter) {
        grow();
        filters[count] = filter;
        attachments[count] = null;
        if (filter.seesResponses()) {
            filter.awaitResponse();
            awaitsResponse = true;
        }
        return count++;
    }

    private Step removeLast(Step then) {
        count--;
        if (filters[count].seesResponses()) {
            filters[count].responseSeen();
        }
        return then;
    }

    private void grow() {
        if (count == filters.length) {
            filters = Arrays.copyOf(filters, count + 4);
            attachments = Arrays.copyOf(attachments, count + 4);
        }
    }

    /** Responds instead of the handler. The filters that saw the request see the response. */
    private void end(PendingResponse response) {
        request.response().claim();
        filterResponse(count, response);
    }

    @Override
    public void respond(PendingResponse response) {
        if (worker == Thread.currentThread()) {
            filterResponse(count, response);
        } else {
            request.later(() -> filterResponse(count, response));
        }
    }

    /** Runs the filters below this index on the response, in reverse order, and then sends it. */
    private void filterResponse(int before, PendingResponse given) {
        CurrentFilterCall slot = watchdog.slot();
        PendingResponse response = given;
        for (int at = before - 1; at >= 0 && !response.isClosing(); at--) {
            if (attachments[at] != BYPASSED && filters[at].seesResponses()) {
                PendingResponse next = see(at, response, slot);
                if (next == null) {
                    return;
                }
                response = next;
            }
        }
        release();
        deliver(response);
    }

    /** Runs one filter on the response and returns the result; null if the watchdog abandoned the call. */
    private @Nullable PendingResponse see(int at, PendingResponse response, CurrentFilterCall slot) {
        BoundFilter filter = filters[at];
        RequestFilter object = filter.circuitBreaker().reason() == null ? filter.filter(apiKey()) : null;
        if (object == null) {
            return without(filter, response, "is out");
        }
        slot.begin(filter, this, at);
        if (filter.isGone()) {
            return slot.end() ? without(filter, response, "has left") : null;
        }
        watchdog.begun();
        ResponseCall call = new ResponseCall(request, topics, response, attachments[at]);
        Throwable thrown = null;
        try {
            object.filterResponse(call);
        } catch (Throwable fault) {
            thrown = fault;
        }
        if (!slot.end()) {
            return null;
        }
        filter.recordCall(apiKey(), slot.callNs(), slot.callBytes(), thrown);
        return thrown == null ? call.response() : without(filter, response, "failed");
    }

    private PendingResponse without(BoundFilter filter, PendingResponse response, String why) {
        return filter.settings().isClosed() ? closed(filter, why) : response;
    }

    private void deliver(PendingResponse response) {
        try {
            response.sendFor(request);
        } catch (RuntimeException fault) {
            LOGGER.error("filtered response could not be sent; the client gets an error: {}", request, fault);
            deliverError(fault);
        }
    }

    private void deliverError(RuntimeException fault) {
        try {
            PendingResponse.error(request, fault).sendFor(request);
        } catch (RuntimeException unsendable) {
            LOGGER.error("error response could not be sent; the connection is closed: {}", request, unsendable);
            PendingResponse.closing().sendFor(request);
        }
    }

    @Override
    public void release() {
        for (int i = 0; i < count; i++) {
            if (attachments[i] != BYPASSED && filters[i].seesResponses()) {
                filters[i].responseSeen();
            }
        }
        count = 0;
    }

    @Override
    public void enter() {
        worker = Thread.currentThread();
    }

    @Override
    public void leave() {
        if (worker == Thread.currentThread()) {
            worker = null;
        }
    }

    /** Called by the watchdog when the filter at this index hangs. Another handler thread sends REQUEST_TIMED_OUT. */
    void lost(int at) {
        request.later(() -> {
            if (!request.response().isClaimed()) {
                request.response().claim();
            }
            filterResponse(
                    at,
                    PendingResponse.refusal(
                            request,
                            Errors.REQUEST_TIMED_OUT,
                            "a filter of this request did not return: " + filters[at].name()));
        });
    }
}
