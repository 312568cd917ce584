package io.gregor.dispatch.internal.filter;

import io.gregor.api.FilteredRequest;
import io.gregor.api.Suspendable;
import io.gregor.api.TopicNames;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.PendingResponse;
import io.gregor.dispatch.internal.request.ProducedRecords;
import io.gregor.dispatch.internal.topics.TopicNaming;
import io.gregor.dispatch.internal.topics.UnknownTopicRefusal;
import io.gregor.shared.messages.TopicFields;
import io.gregor.shared.payload.BodyCopies;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * One filter's view of a request. Collects the filter's changes, which apply only after the call returns normally. A
 * call that throws or is abandoned changes nothing. Owned by the thread of the call.
 */
final class RequestCall implements FilteredRequest {
    private final DispatchedRequest request;
    private final TopicNaming naming;
    private final Suspendable call;
    private @Nullable AbstractRequest named;
    private @Nullable AbstractRequest body;
    private @Nullable ByteBuffer bytes;
    private @Nullable PendingResponse pending;
    private @Nullable Object attachment;
    private @Nullable Map<String, ApiError> topicErrors;

    RequestCall(DispatchedRequest request, TopicNames topics, Suspendable call) {
        this.call = call;
        this.request = request;
        this.naming = new TopicNaming(topics);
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
    public int sizeBytes() {
        return request.bodySize();
    }

    @Override
    public <T extends AbstractRequest> T body(Class<T> type) {
        if (named == null) {
            named = naming.named(request.body(type));
        }
        return type.cast(named);
    }

    @Override
    public ByteBuffer bodyBytes() {
        BodyChecks.requireNewKey(request);
        return bytes == null ? request.bodyBytes() : bytes.asReadOnlyBuffer();
    }

    @Override
    public void replaceBody(AbstractRequest replacement) {
        AbstractRequest before = request.parsedBody();
        if (before == null || before.apiKey() != replacement.apiKey() || before.version() != replacement.version()) {
            throw new IllegalArgumentException("body of apiKey=" + replacement.apiKey().id + " apiVersion="
                    + replacement.version() + " is not for " + request);
        }
        body = TopicNaming.unnamed(replacement, before);
        named = replacement;
    }

    @Override
    public <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change) {
        replaceBody(BodyCopies.edited(body(AbstractRequest.class), type, change));
    }

    @Override
    public void replaceBodyBytes(ByteBuffer replacement) {
        BodyChecks.requireNewKey(request);
        bytes = replacement.slice().asReadOnlyBuffer();
    }

    @Override
    public void answer(AbstractResponse response) {
        BodyChecks.requireSameApi(request, response);
        end(PendingResponse.of(response));
    }

    @Override
    public void answerBytes(ByteBuffer response) {
        BodyChecks.requireNewKey(request);
        end(PendingResponse.of(response.slice().asReadOnlyBuffer(), null));
    }

    @Override
    public void refuse(Errors error, String reason) {
        end(PendingResponse.refusal(request, error, reason));
    }

    @Override
    public void refuseTopic(String name, Errors error, String reason) {
        TopicFields.checkRefusal(body(AbstractRequest.class).apiKey(), error);
        if (topicErrors == null) {
            topicErrors = new HashMap<>();
        }
        topicErrors.putIfAbsent(name, new ApiError(error, reason));
    }

    @Override
    public void disconnect() {
        end(PendingResponse.closing());
    }

    @Override
    public <T> void suspend(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        call.suspend(result, timeout, then);
    }

    @Override
    public void attach(Object object) {
        attachment = object;
    }

    private void end(PendingResponse given) {
        if (pending != null) {
            throw new IllegalStateException("the request was answered or refused before: " + request);
        }
        pending = given;
    }

    /** Applies the filter's changes to the request. Returns the response, if the request ends here. */
    @Nullable
    PendingResponse apply(boolean failsClosed) {
        if (failsClosed && pending == null && !naming.unknown().isEmpty()) {
            return UnknownTopicRefusal.of(request, naming.unknown());
        }
        if (body != null) {
            request.replaceBody(body);
        }
        if (bytes != null) {
            request.replaceBodyBytes(bytes);
        }
        return pending;
    }

    /** Takes the refused topics out of the request, after {@link #apply}. They go by the names that the filter saw. */
    @Nullable
    RefusedTopics takeRefusedTopics() {
        Map<String, ApiError> errors = topicErrors;
        return errors == null
                ? null
                : RefusedTopics.takeFrom(request, body(AbstractRequest.class), (id, name) -> errors.get(name));
    }

    /** Copies the records that a processor has lent, also those in a replacement that is not applied yet. */
    void endInline() {
        if (request.response().isInline()) {
            ProducedRecords.copy(body);
            request.response().endInline();
        }
    }

    @Nullable
    Object attachment() {
        return attachment;
    }
}
