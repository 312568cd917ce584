package io.gregor.testing;

import io.gregor.api.FilteredResponse;
import io.gregor.shared.payload.BodyCopies;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** A response for unit tests of filters. It records what the filter does with it. Owned by the test's thread. */
public final class FakeFilteredResponse extends FakeFiltered<AbstractResponse> implements FilteredResponse {
    private final @Nullable Object attachment;
    private @Nullable Errors refusal;
    private boolean isDisconnected;

    private FakeFilteredResponse(
            RequestContext context,
            @Nullable AbstractResponse body,
            @Nullable ByteBuffer bytes,
            @Nullable Object attachment) {
        super(context, body, bytes);
        this.attachment = attachment;
    }

    /** Creates the response to a request that the filter has seen. It carries the request's attachment. */
    public static FakeFilteredResponse to(FakeFilteredRequest request, AbstractResponse body) {
        return new FakeFilteredResponse(request.context(), body, null, request.attachment());
    }

    /** Creates the response to a request with a new API key. Its body is the bytes from position to limit. */
    public static FakeFilteredResponse to(FakeFilteredRequest request, ByteBuffer bytes) {
        return new FakeFilteredResponse(request.context(), null, bytes.slice(), request.attachment());
    }

    /** Whether the filter let the response pass unchanged. */
    public boolean hasPassed() {
        suspension.checkEnded();
        return !isReplaced() && refusal == null && !isDisconnected;
    }

    /** Whether the filter has closed the connection. */
    public boolean isDisconnected() {
        suspension.checkEnded();
        return isDisconnected;
    }

    /** The error with which the filter replaced the response; null if it did not refuse. */
    public @Nullable Errors refusal() {
        suspension.checkEnded();
        return refusal;
    }

    @Override
    public <T extends AbstractResponse> T body(Class<T> type) {
        return type.cast(ownBody());
    }

    @Override
    public void replaceBody(AbstractResponse other) {
        if (other.apiKey() != ownBody().apiKey()) {
            throw new IllegalArgumentException("body of another API: apiKey=" + other.apiKey());
        }
        replace(other);
    }

    @Override
    public <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change) {
        replaceBody(BodyCopies.edited(body(AbstractResponse.class), apiVersion(), type, change));
    }

    @Override
    public void refuse(Errors error, String reason) {
        refusal = error;
    }

    @Override
    public void disconnect() {
        isDisconnected = true;
    }

    @Override
    public @Nullable Object attachment() {
        return attachment;
    }
}
