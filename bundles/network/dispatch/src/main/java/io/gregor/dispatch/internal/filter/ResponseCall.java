package io.gregor.dispatch.internal.filter;

import io.gregor.api.FilteredResponse;
import io.gregor.api.Suspendable;
import io.gregor.api.TopicNames;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.PendingResponse;
import io.gregor.dispatch.internal.topics.TopicNaming;
import io.gregor.shared.payload.BodyCopies;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * One filter's view of a response. The filter's changes apply only after the call returns normally. Owned by the thread
 * of the call.
 */
final class ResponseCall implements FilteredResponse {
    private final DispatchedRequest request;
    private final TopicNames topics;
    private final @Nullable Object attachment;
    private final Suspendable call;
    private final PendingResponse original;
    private PendingResponse response;
    private boolean isNamed;
    private boolean isRefusal;

    ResponseCall(
            DispatchedRequest request,
            TopicNames topics,
            PendingResponse response,
            @Nullable Object attachment,
            Suspendable call) {
        this.call = call;
        this.original = response;
        this.request = request;
        this.topics = topics;
        this.response = response;
        this.attachment = attachment;
    }

    @Override
    public short apiKey() {
        return request.apiKey();
    }

    @Override
    public short apiVersion() {
        return request.apiVersion();
    }

    @Override
    public RequestContext context() {
        return request.context();
    }

    @Override
    public <T extends AbstractResponse> T body(Class<T> type) {
        if (request.parsedBody() == null) {
            throw new IllegalStateException(
                    "apiKey=" + request.apiKey() + " is not a Kafka API: its body is in bodyBytes()");
        }
        AbstractResponse body = response.response(request);
        if (!isNamed) {
            new TopicNaming(topics).addNames(body, request.body(AbstractRequest.class));
            isNamed = true;
        }
        return type.cast(body);
    }

    @Override
    public ByteBuffer bodyBytes() {
        BodyChecks.requireNewKey(request);
        return response.bytes(request).asReadOnlyBuffer();
    }

    @Override
    public void replaceBody(AbstractResponse body) {
        BodyChecks.requireSameApi(request, body);
        isRefusal = body.errorCounts().keySet().stream()
                .anyMatch(error -> error != Errors.NONE
                        && !original.response(request).errorCounts().containsKey(error));
        response = PendingResponse.of(body);
    }

    @Override
    public <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change) {
        replaceBody(BodyCopies.edited(body(AbstractResponse.class), apiVersion(), type, change));
    }

    @Override
    public void replaceBodyBytes(ByteBuffer body) {
        BodyChecks.requireNewKey(request);
        response = PendingResponse.of(body.slice().asReadOnlyBuffer(), null);
    }

    @Override
    public void refuse(Errors error, String reason) {
        response = PendingResponse.refusal(request, error, reason);
        isRefusal = true;
    }

    @Override
    public void disconnect() {
        response = PendingResponse.closing();
        isRefusal = true;
    }

    @Override
    public @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public <T> void suspend(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        call.suspend(result, timeout, then);
    }

    /** Whether the filter has added an error or closes the connection, so that the status may name the filter as a client's obstacle. */
    boolean isRefusal() {
        return isRefusal;
    }

    /** The response as the filter got it. */
    PendingResponse original() {
        return original;
    }

    /** The response after the filter's changes. */
    PendingResponse response() {
        return response;
    }
}
