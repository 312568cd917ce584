package io.gregor.testing;

import io.gregor.api.FilteredRequest;
import io.gregor.shared.messages.TopicFields;
import io.gregor.shared.payload.BodyCopies;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** A request for unit tests of filters. It records what the filter does with it. Owned by the test's thread. */
public final class FakeFilteredRequest extends FakeFiltered<AbstractRequest> implements FilteredRequest {
    private final int sizeBytes;
    private final Map<String, ApiError> refusedTopics = new TreeMap<>();
    private @Nullable Object answer;
    private @Nullable Errors refusal;
    private boolean isDisconnected;
    private @Nullable Object attachment;

    private FakeFilteredRequest(
            RequestContext context, @Nullable AbstractRequest body, @Nullable ByteBuffer bytes, int sizeBytes) {
        super(context, body, bytes);
        this.sizeBytes = sizeBytes;
    }

    /** Creates a request of one of Kafka's own APIs, from an anonymous client on the listener PLAINTEXT. */
    public FakeFilteredRequest(AbstractRequest body) {
        this(FakeRequest.context(body.apiKey(), body.version(), "PLAINTEXT"), body);
    }

    /** Creates a request of one of Kafka's own APIs, from the client of this context. */
    public FakeFilteredRequest(RequestContext context, AbstractRequest body) {
        this(context, body, null, body.serialize().buffer().remaining());
    }

    /** Creates a request with a new API key. Its body is the bytes from position to limit. */
    public static FakeFilteredRequest ofBytes(int apiKey, int version, ByteBuffer bytes) {
        return new FakeFilteredRequest(
                FakeRequest.context(apiKey, version, "PLAINTEXT"), null, bytes.slice(), bytes.remaining());
    }

    /** Whether the filter let the request pass unchanged. */
    public boolean hasPassed() {
        suspension.checkEnded();
        return !isReplaced() && answer == null && refusal == null && !isDisconnected && refusedTopics.isEmpty();
    }

    /** Whether the filter has closed the connection. */
    public boolean isDisconnected() {
        suspension.checkEnded();
        return isDisconnected;
    }

    /** The filter's response, as an {@code AbstractResponse} or a {@code ByteBuffer}; null if it did not respond. */
    public @Nullable Object answer() {
        suspension.checkEnded();
        return answer;
    }

    /** The error with which the filter refused the request; null if it did not refuse. */
    public @Nullable Errors refusal() {
        suspension.checkEnded();
        return refusal;
    }

    /** The topics that the filter has refused one by one, with their errors and reasons. */
    public Map<String, ApiError> refusedTopics() {
        suspension.checkEnded();
        return Collections.unmodifiableMap(refusedTopics);
    }

    /** The object that the filter attached; null if there is none. */
    public @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public <T extends AbstractRequest> T body(Class<T> type) {
        return type.cast(ownBody());
    }

    @Override
    public void replaceBody(AbstractRequest other) {
        AbstractRequest previous = ownBody();
        if (other.apiKey() != previous.apiKey() || other.version() != previous.version()) {
            throw new IllegalArgumentException(
                    "body of another API or version: apiKey=" + other.apiKey() + " apiVersion=" + other.version());
        }
        replace(other);
    }

    @Override
    public <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change) {
        replaceBody(BodyCopies.edited(body(AbstractRequest.class), type, change));
    }

    @Override
    public void answer(AbstractResponse response) {
        end();
        answer = response;
    }

    @Override
    public void answerBytes(ByteBuffer response) {
        end();
        answer = response;
    }

    @Override
    public void refuse(Errors error, String reason) {
        end();
        refusal = error;
    }

    @Override
    public void refuseTopic(String name, Errors error, String reason) {
        TopicFields.checkRefusal(ownBody().apiKey(), error);
        refusedTopics.putIfAbsent(name, new ApiError(error, reason));
    }

    @Override
    public void disconnect() {
        end();
        isDisconnected = true;
    }

    private void end() {
        if (answer != null || refusal != null || isDisconnected) {
            throw new IllegalStateException("the request was answered or refused before: apiKey=" + apiKey());
        }
    }

    @Override
    public void attach(Object kept) {
        attachment = kept;
    }
}
