package io.gregor.dispatch.internal.request;

import io.gregor.api.Request;
import io.gregor.dispatch.internal.errors.ResponseErrors;
import io.gregor.dispatch.internal.log.LoggedBodies;
import io.gregor.dispatch.internal.log.TracedRequest;
import io.gregor.dispatch.internal.thread.Work;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.request.Forwardable;
import io.gregor.internal.request.Metered;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.jspecify.annotations.Nullable;

/**
 * One request, as Kafka's {@code RequestChannel.Request}. It holds the header and the body, and has these parts: Handed from
 * thread to thread: from the processor to a handler thread, and with the response back to the processor.
 *
 * <ul>
 *   <li>{@link RequestSource}: the connection or envelope that delivered the request and takes the response
 *   <li>{@link ResponseState}: whether the request has a response, and its {@link ResponseRecord}
 *   <li>{@link RequestThrottle}: the throttle times that quotas demand
 *   <li>{@link RequestTimes}: the timestamps for metrics
 * </ul>
 */
public sealed class DispatchedRequest
        implements Request, Metered, Forwardable, RecordFilters.Source, TracedRequest, Work permits PassedRequest {
    /** A large request may take longer inline, because a hand-over would cost its processor a copy. */
    private static final int WORK_UNIT_BYTES = 256 * 1024;

    private static final short NEW_API_RESPONSE_HEADER_VERSION = 1;

    private final Dispatcher dispatcher;
    private final RequestSource source;
    private final ResponseState response;
    private final RequestTimes times;
    private @Nullable RequestThrottle throttle;
    private @Nullable RequestNotes notes;

    private final RequestContext context;
    private final short apiKey;
    private final int bodySize;
    private final boolean isBrief;
    private @Nullable AbstractRequest body;
    private @Nullable ByteBuffer replacedBytes;
    private boolean isReplaced;
    private boolean isReleased;
    private @Nullable RequestLocal local;

    DispatchedRequest(
            Dispatcher dispatcher, RequestSource source, ParsedFrame parsed, RequestTimes times, boolean isBrief) {
        this.dispatcher = dispatcher;
        this.source = source;
        this.times = times;
        this.context = parsed.context();
        this.apiKey = context.header.data().requestApiKey();
        this.bodySize = parsed.bodySize();
        this.isBrief = isBrief;
        this.body = parsed.body();
        this.response = new ResponseState(this);
        if (body != null && LoggedBodies.isOn()) {
            ensureNotes().request = LoggedBodies.of(body);
        }
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    public RequestSource source() {
        return source;
    }

    public ResponseState response() {
        return response;
    }

    public RequestTimes times() {
        return times;
    }

    public @Nullable RequestNotes notes() {
        return notes;
    }

    public RequestNotes ensureNotes() {
        if (notes == null) {
            notes = new RequestNotes();
        }
        return notes;
    }

    RequestThrottle ensureThrottle() {
        if (throttle == null) {
            throttle = new RequestThrottle();
        }
        return throttle;
    }

    /** Whether this request came inside an envelope. */
    public boolean isEmbedded() {
        return source instanceof EnvelopeSource;
    }

    /** The request that metrics and quotas count: the one inside this envelope if it has a response, else this one. */
    public DispatchedRequest subject() {
        DispatchedRequest inner = source.embedded();
        return inner != null && inner.response.isClaimed() ? inner : this;
    }

    @Override
    public boolean isBrief() {
        return isBrief;
    }

    @Override
    public void run(RequestLocal threadLocal) {
        begin(threadLocal);
        dispatcher.serve(this);
        end();
    }

    /** Called by the thread that serves the request, before the filters and the handler. */
    public void begin(RequestLocal threadLocal) {
        times.markDequeued(dispatcher.nowNs());
        local = threadLocal;
    }

    /** Called by that thread when they have returned. */
    public void end() {
        source.worked(times.markReturned(dispatcher.nowNs()) / (1 + bodySize() / WORK_UNIT_BYTES));
    }

    @Override
    public void abandon() {
        releaseBody();
    }

    /** Called by a handler thread before it works on the request. */
    public void useLocal(RequestLocal threadLocal) {
        local = threadLocal;
    }

    @Override
    public RequestLocal local() {
        return local == null || response.isTooLate() ? RequestLocal.noCaching() : local;
    }

    @Override
    public void later(Runnable work) {
        dispatcher.later(new CallbackRequest(this, work));
    }

    @Override
    public void onForceComplete(Runnable work) {
        response.markLongPoll();
        source.onForceComplete(() -> response.whenNotPassedOn(work));
    }

    @Override
    public short apiKey() {
        return apiKey;
    }

    @Override
    public short apiVersion() {
        return context.header.data().requestApiVersion();
    }

    @Override
    public RequestContext context() {
        return context;
    }

    @Override
    public long receivedNs() {
        return times.receivedNs();
    }

    @Override
    public boolean isKafkaApi() {
        return !NewApiKeys.contains(apiKey);
    }

    @Override
    public <T extends AbstractRequest> T body(Class<T> type) {
        if (body == null) {
            throw new IllegalStateException("apiKey=" + apiKey + " is not a Kafka API: its body is in bodyBytes()");
        }
        return type.cast(body);
    }

    /** The parsed body; null for a new API key. */
    @Override
    public @Nullable AbstractRequest parsedBody() {
        return body;
    }

    @Override
    public ByteBuffer bodyBytes() {
        if (isReplaced && replacedBytes == null && body != null) {
            replacedBytes = body.serialize().buffer();
        }
        return replacedBytes == null ? source.bodyBytes() : replacedBytes.asReadOnlyBuffer();
    }

    /** The number of bytes received after the header. */
    @Override
    public int bodySize() {
        return bodySize;
    }

    /** Applies a filter's replacement of the parsed body. Called by the handler thread before the handler runs. */
    public void replaceBody(AbstractRequest replacement) {
        body = replacement;
        replacedBytes = null;
        isReplaced = true;
    }

    /** Like {@link #replaceBody}, for a new API key. */
    public void replaceBodyBytes(ByteBuffer replacement) {
        replacedBytes = replacement;
    }

    @Override
    public void releaseBody() {
        isReleased = true;
        replacedBytes = null;
        source.releaseBody();
    }

    /** Whether {@link #releaseBody} was called. */
    public boolean isReleased() {
        return isReleased;
    }

    @Override
    public void recordsConverted(long temporaryMemoryBytes, long conversionNs) {
        ensureNotes().recordsConverted(temporaryMemoryBytes, conversionNs);
    }

    @Override
    public @Nullable RecordFilters recordFilters(MetadataImage image) {
        return dispatcher.recordFilters(this, image);
    }

    @Override
    public void afterBackoff(int maxWaitMs, Runnable work) {
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(dispatcher.nowNs() - receivedNs());
        long pauseMs = notes() == null ? RequestNotes.BACKOFF_MS : ensureNotes().pauseMs();
        dispatcher.afterBackoff(Math.max(0, Math.min(pauseMs, maxWaitMs - waitedMs)), new CallbackRequest(this, work));
    }

    @Override
    public int reserveHeap(String topic, int wantedBytes) {
        return dispatcher.reserveHeap(this, topic, wantedBytes);
    }

    @Override
    public void markForwarded() {
        response.record().markDecidedElsewhere();
    }

    @Override
    public int sizeInBytes() {
        return context.header.size() + bodySize;
    }

    @Override
    public int recordTime() {
        return throttle == null && !dispatcher.meter().isOn()
                ? 0
                : ensureThrottle().recordTime(this);
    }

    @Override
    public void throttle(ClientQuotaType type, int throttleTimeMs) {
        if (throttleTimeMs > 0) {
            ensureThrottle().demand(type, throttleTimeMs);
        }
    }

    int otherQuotaMs() {
        return throttle == null ? 0 : throttle.otherQuotaMs();
    }

    /** Records the request's time and returns the longest throttle time of all quotas. */
    int recordAndGetThrottleTimeMs() {
        return Math.max(recordTime(), otherQuotaMs());
    }

    @Override
    public void startThrottle() {
        source.startThrottle();
    }

    @Override
    public void endThrottle() {
        source.endThrottle();
    }

    @Override
    public void respond(AbstractResponse result) {
        if (response.isDirect()) {
            source.respond(result);
        } else {
            response.send(PendingResponse.of(result));
        }
    }

    @Override
    public void respond(ApiMessage message) {
        if (response.isDirect()) {
            source.respond(message);
        } else {
            response.send(PendingResponse.of(message));
        }
    }

    @Override
    public void respondBytes(ByteBuffer bytes) {
        respondBytes(bytes, null);
    }

    @Override
    public void respondBytes(ByteBuffer bytes, @Nullable Map<Errors, Integer> errorCounts) {
        if (response.isDirect()) {
            source.respondBytes(bytes, errorCounts);
        } else {
            response.send(PendingResponse.of(bytes, errorCounts));
        }
    }

    @Override
    public void respondNothing() {
        if (response.claimWithoutResponse()) {
            source.respondNothing();
        }
    }

    @Override
    public void closeConnection() {
        closeConnection(null);
    }

    @Override
    public void closeConnection(@Nullable Map<Errors, Integer> errorCounts) {
        if (response.claimWithoutResponse()) {
            source.closeConnection(errorCounts);
        }
    }

    @Override
    public void respondError(Throwable fault) {
        response.logIfUnexpected(fault);
        response.sendError(fault);
    }

    @Override
    public void passOn() {
        PassedRequest.pass(this);
    }

    @Override
    public <T extends AbstractResponse> void passOn(AbstractRequest passed, Class<T> type, Consumer<? super T> then) {
        PassedRequest.pass(this, passed, type, then);
    }

    @Override
    public void passOnBytes(ByteBuffer passed, Consumer<ByteBuffer> then) {
        PassedRequest.pass(this, passed, then);
    }

    /** Logs what a handler threw, and sends the error to the client unless the handler has responded. */
    public void fail(Throwable fault) {
        HandlerFaults.report(this, fault);
    }

    short responseHeaderVersion() {
        return body == null ? NEW_API_RESPONSE_HEADER_VERSION : body.apiKey().responseHeaderVersion(apiVersion());
    }

    /** The version of the response body. It is 0 for an unsupported version of ApiVersions. */
    public short responseVersion() {
        return isKafkaApi() ? context.apiVersion() : apiVersion();
    }

    AbstractResponse toResponse(ApiMessage message) {
        return ResponseErrors.response(context.header.apiKey(), message, responseVersion());
    }

    AbstractResponse toResponse(ByteBuffer bytes) {
        return ResponseErrors.response(context.header.apiKey(), bytes, responseVersion());
    }

    @Override
    public String toString() {
        return "apiKey=" + apiKey + " apiVersion=" + apiVersion() + " correlationId=" + context.correlationId()
                + " connection=" + context.connectionId + " principal=" + context.principal;
    }
}
