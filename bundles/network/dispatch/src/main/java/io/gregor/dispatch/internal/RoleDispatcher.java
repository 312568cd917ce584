package io.gregor.dispatch.internal;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.dispatch.internal.filter.FilterChain;
import io.gregor.dispatch.internal.handler.ApiTable;
import io.gregor.dispatch.internal.handler.BoundHandler;
import io.gregor.dispatch.internal.handler.HandlerRegistry;
import io.gregor.dispatch.internal.handler.ParkedRequests;
import io.gregor.dispatch.internal.handler.ServedApi;
import io.gregor.dispatch.internal.hang.HandlerWatch;
import io.gregor.dispatch.internal.log.RequestTrace;
import io.gregor.dispatch.internal.records.RequestRecordFilters;
import io.gregor.dispatch.internal.request.CallbackRequest;
import io.gregor.dispatch.internal.request.CompletedRequests;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.Dispatcher;
import io.gregor.dispatch.internal.request.EnvelopeSource;
import io.gregor.dispatch.internal.request.ParsedFrame;
import io.gregor.dispatch.internal.request.PassedRequest;
import io.gregor.dispatch.internal.request.QuotaMeter;
import io.gregor.dispatch.internal.request.ResponseFilters;
import io.gregor.dispatch.internal.request.UnacknowledgedProducers;
import io.gregor.dispatch.internal.request.Watchers;
import io.gregor.dispatch.internal.thread.RequestChannel;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RequestRouter;
import io.gregor.internal.node.EngineThread;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.RequestLocal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a request's filters, and then calls the handler that serves the request's API key. The dispatcher looks that handler up for each
 * request, because a bundle may replace the handler at any time. Shared: any thread may call {@code serve}.
 */
public final class RoleDispatcher implements Dispatcher, RequestRouter {
    private static final Logger LOGGER = LoggerFactory.getLogger(RoleDispatcher.class);

    /** Holds each processor thread's reusable compression buffers for the requests that the thread serves itself. Handler threads keep such buffers too. */
    private static final ThreadLocal<RequestLocal> OF_PROCESSOR =
            ThreadLocal.withInitial(RequestLocal::withThreadConfinedCaching);

    private final HandlerRegistry registry;
    private final RequestChannel channel;
    private final LongSupplier clockNs;
    private final CompletedRequests completed;
    private final QuotaMeter meter;
    private final Watchers watchers = new Watchers();
    private final UnacknowledgedProducers unacknowledged = new UnacknowledgedProducers();
    private volatile BooleanSupplier isReplaced = () -> false;

    public RoleDispatcher(
            HandlerRegistry registry,
            RequestChannel channel,
            LongSupplier clockNs,
            CompletedRequests completed,
            QuotaMeter meter) {
        this.meter = meter;
        this.registry = registry;
        this.channel = channel;
        this.clockNs = clockNs;
        this.completed = completed;
    }

    @Override
    public void serve(DispatchedRequest request) {
        ServedApi api = registry.table().find(request.apiKey());
        FilterChain filters = api == null ? null : api.filters();
        if (api != null && api.kafkaApi() == null) {
            request.response().errorFields(api.hasErrorFields(request));
        }
        if (filters == null) {
            handle(request, request.isEmbedded() ? nowNs() : 0);
        } else if (filters.passes(request)) {
            handle(request);
            leaveFilters(request);
        }
    }

    /**
     * Serves a request inline, which means that the calling processor thread runs the filters and the handler itself. Returns false if the request
     * has not been served and must be queued instead, for example because {@code table} is no longer the current table of handlers.
     */
    boolean serveInline(DispatchedRequest request, ApiTable table, ServedApi api) {
        BoundHandler bound = Objects.requireNonNull(api.handler());
        request.begin(OF_PROCESSOR.get());
        request.response().markInline();
        FilterChain filters = api.filters();
        boolean isServed = filters == null
                ? bound.gate().enter() && serveIn(bound, request, table, 0)
                : filterInline(filters, bound, request, table);
        if (isServed) {
            request.end();
        }
        return isServed;
    }

    /**
     * Runs the filters and then the handler on the processor thread. If a filter changes the request's body, the request is queued for a handler
     * thread instead, because the handler has agreed to run inline only for the original body. Returns false, without running the filters, if the
     * table of handlers had already been replaced before this call.
     */
    private boolean filterInline(FilterChain filters, BoundHandler bound, DispatchedRequest request, ApiTable table) {
        if (registry.table() != table) {
            return false;
        }
        AbstractRequest received = request.parsedBody();
        if (filters.passes(request)) {
            boolean isHandled =
                    request.parsedBody() == received && bound.gate().enter() && serveIn(bound, request, table, nowNs());
            leaveFilters(request);
            if (!isHandled) {
                request.response().endInline();
                request.later(() -> handle(request));
            }
        }
        return true;
    }

    private static void leaveFilters(DispatchedRequest request) {
        ResponseFilters filters = request.response().filters();
        if (filters != null) {
            filters.leave();
        }
    }

    @Override
    public @Nullable RecordFilters recordFilters(DispatchedRequest request, MetadataImage image) {
        return RequestRecordFilters.ofRequest(request, registry.filters(), image);
    }

    @Override
    public void afterBackoff(long pauseMs, CallbackRequest callback) {
        registry.filters().afterBackoff(pauseMs, () -> later(callback));
    }

    @Override
    public int reserveHeap(DispatchedRequest request, String topic, int wantedBytes) {
        return registry.filters().reserveHeap(request, topic, wantedBytes);
    }

    @Override
    public void handle(DispatchedRequest request) {
        handle(request, nowNs());
    }

    /**
     * Calls the current handler of the request's API key, and never throws. If the key or the version is not served, the connection is closed. If the
     * key has just lost its handler, the request waits for the next handler, for at most {@code gregor.handler.swap.timeout.ms}. If the handler is
     * removed just before the call, the loop looks the key up again in the new table. If there is no new table, dispatch has stopped, and the
     * connection is closed.
     *
     * <p>The handler's gate counts the requests in flight. This thread enters the gate first, and only then checks that the table is unchanged. A
     * thread that publishes a new table and then reads the count therefore sees every request that still uses the old table.
     *
     * @param handlerStartNs when the handler starts, or 0 to use the time at which the handler thread took the request from the queue
     */
    void handle(DispatchedRequest request, long handlerStartNs) {
        while (true) {
            ApiTable table = registry.table();
            ServedApi api = table.find(request.apiKey());
            if (api == null || !api.takes(request.apiVersion())) {
                request.closeConnection();
                return;
            }
            BoundHandler bound = api.handlerFor(request);
            if (request instanceof PassedRequest passed && isRefused(passed, api, bound)) {
                return;
            }
            if (bound == null) {
                if (park(request, api)) {
                    return;
                }
            } else if (bound.gate().enter()) {
                if (serveIn(bound, request, table, handlerStartNs)) {
                    return;
                }
            } else if (registry.table() == table) {
                LOGGER.info("dispatch has stopped while a request waited; its connection is closed: {}", request);
                request.closeConnection();
                return;
            }
        }
    }

    /**
     * Checks a request that one handler passes on to the next handler of the same API key. If the next handler is missing or incompatible, this
     * method fails the request and returns true. An incompatible handler is not simply skipped, because that could bypass the handler's checks.
     */
    private static boolean isRefused(PassedRequest request, ServedApi api, @Nullable BoundHandler next) {
        if (next == null) {
            if (api.waiting() != null) {
                return false;
            }
            request.fail(new UnsupportedVersionException(
                    "the request was passed on, but no further handler serves apiKey=" + api.key()));
        } else if (api.kafkaApi() != null) {
            return false;
        } else if (!next.servesVersion(request.apiVersion())) {
            request.fail(new UnsupportedVersionException(
                    "the next handler does not serve apiVersion=" + request.apiVersion() + " of apiKey=" + api.key()));
        } else if (next.hasErrorFields() != request.wrapper().response().hasErrorFields()) {
            request.fail(new IllegalStateException("a handler that passes requests on to handler=" + next.name()
                    + " must have api_errors=" + next.hasErrorFields()));
        } else {
            return false;
        }
        return true;
    }

    /**
     * Makes the request wait for the next handler of its API key. If a handler is registered in time, the request continues without running the
     * filters again. Returns false if a new table of handlers has already ended the wait, so that the caller must look the handler up again.
     */
    private boolean park(DispatchedRequest request, ServedApi api) {
        ParkedRequests parked = api.waiting();
        return parked != null && parked.add(request, () -> request.later(() -> handle(request)));
    }

    /** Calls the handler, and then exits the handler's gate, which counts its requests in flight. Returns false if another handler must serve the request. */
    private boolean serveIn(BoundHandler bound, DispatchedRequest request, ApiTable table, long handlerStartNs) {
        HandlerWatch watch = bound.watch();
        request.response().watch(watch);
        if (watch != null && !request.response().isInline()) {
            return watch.run(request, () -> call(bound, request, table, handlerStartNs), bound.gate()::exit);
        }
        try {
            return call(bound, request, table, handlerStartNs);
        } finally {
            bound.gate().exit();
        }
    }

    private boolean call(BoundHandler bound, DispatchedRequest request, ApiTable table, long handlerStartNs) {
        try {
            if (registry.table() != table) {
                return false;
            }
            HandlerWatch watch = bound.watch();
            RequestHandler handler =
                    watch != null && watch.turnsAway(request) ? same -> watch.turnAway(request) : bound.handler();
            if (handler == null) {
                registry.exclude(bound);
                return false;
            }
            request.response().handlerStarts(bound.bundle(), bound.identity(), handlerStartNs);
            request.response().errorFields(bound.hasErrorFields() && request.parsedBody() == null);
            bound.bundle().call(handler, request);
        } catch (Throwable fault) {
            ServedApi api = table.find(request.apiKey());
            if (api != null
                    && api.canTakeOver(bound, request)
                    && !(Errors.maybeUnwrapException(fault) instanceof ApiException)) {
                LOGGER.warn("handler on trial failed; the previous one serves the request: {}", request, fault);
                request.response().trialFailed();
                return false;
            }
            request.fail(fault);
        } finally {
            request.response().handlerReturned();
        }
        return true;
    }

    @Override
    public void routeEmbedded(Request envelope, RequestContext inner, ByteBuffer body) {
        short key = inner.header.data().requestApiKey();
        ServedApi api = registry.table().find(key);
        if (api == null || !api.takes(inner.header.apiVersion())) {
            throw new UnsupportedVersionException(
                    "forwarded request is not served here: apiKey=" + key + " apiVersion=" + inner.header.apiVersion());
        }
        ByteBuffer bodyBytes = body.slice();
        AbstractRequest parsed;
        try {
            parsed = inner.parseRequest(body).request;
        } catch (RuntimeException unreadable) {
            throw new UnsupportedVersionException(
                    "Failed to parse forwarded request with header " + inner.header, unreadable);
        }
        DispatchedRequest embedded = EnvelopeSource.newRequest(
                this, envelope, new ParsedFrame(inner, parsed, 0, bodyBytes.remaining()), bodyBytes);
        RequestTrace.received(embedded, envelope.context());
        serve(embedded);
    }

    @Override
    public QuotaMeter meter() {
        return meter;
    }

    /**
     * Decides what happens to callbacks that arrive after the request channel has closed, so this method must be called before the channel closes. If
     * the node is still running, only the dispatch bundle is being replaced, and each late callback runs on its own thread. Otherwise the callback is
     * dropped.
     */
    void closes(BooleanSupplier isNodeRunning) {
        isReplaced = isNodeRunning;
    }

    @Override
    public void later(CallbackRequest work) {
        Watchers.callbackQueued(work.request());
        if (channel.putCallback(work)) {
            return;
        }
        if (isReplaced.getAsBoolean()) {
            // The dispatch bundle was replaced while the request waited. The client is still connected and needs its
            // response, so run the callback on a new thread.
            EngineThread.daemon("gregor-late-callback", () -> work.run(RequestLocal.noCaching()))
                    .start();
        } else {
            work.abandon();
        }
    }

    @Override
    public void completed(DispatchedRequest request) {
        completed.add(request);
        watchers.completed(request);
    }

    UnacknowledgedProducers unacknowledged() {
        return unacknowledged;
    }

    public Watchers watchers() {
        return watchers;
    }

    @Override
    public long nowNs() {
        return clockNs.getAsLong();
    }
}
