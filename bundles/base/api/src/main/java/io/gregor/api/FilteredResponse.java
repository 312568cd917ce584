package io.gregor.api;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A response that passes through the filter chain. Owned by the request handler thread that calls the filter, and valid
 * only during that call and its {@linkplain #suspend continuations}.
 *
 * <p>A filter's changes take effect when its call returns. If the call throws or exceeds
 * {@link FiltersApis#filter_limit_ms}, they are discarded.
 */
@ProviderType
public interface FilteredResponse extends Suspendable {
    /**
     * The API key of the request.
     *
     * @return the key of one of Kafka's own APIs, or a new API key (10000 to 32767)
     */
    short apiKey();

    /**
     * The API version of the request.
     *
     * @return 0 to 32767
     */
    short apiVersion();

    /**
     * The request header and the client's identity; see {@link Request#context}.
     *
     * @return the context, immutable
     */
    RequestContext context();

    /**
     * The body of one of Kafka's own APIs, including the changes of earlier filters. The records of a Fetch response
     * are usually still in a log segment. They are copied only if a filter reads them. Topics have their names also in
     * versions that carry only topic ids (KIP-516).
     *
     * @param type the response class of the API
     * @param <T> the response class of the API
     * @return the body; do not modify it, but call {@link #editBody} or {@link #replaceBody}
     * @throws ClassCastException if the API has another response class
     * @throws IllegalStateException for a new API key, which has only {@link #bodyBytes}
     */
    <T extends AbstractResponse> T body(Class<T> type);

    /**
     * The body of a new API key, including the changes of earlier filters.
     *
     * @return a read-only buffer with its own position
     * @throws IllegalStateException for one of Kafka's own APIs
     */
    ByteBuffer bodyBytes();

    /**
     * Replaces the body of the response.
     *
     * @param body a body of the same API; do not modify it afterwards
     * @throws IllegalArgumentException if it belongs to another API
     */
    void replaceBody(AbstractResponse body);

    /**
     * Copies the body of one of Kafka's own APIs, lets the filter change the copy, and then replaces the body with that copy. Records are shared and
     * not copied, also those that are still in a file. So replace records, and do not write into them.
     *
     * @param type the data class of the API, such as {@code FetchResponseData.class}
     * @param change changes the copy, and does not keep it
     * @param <T> the data class of the API
     * @throws ClassCastException if the API has another data class
     * @throws IllegalStateException for a new API key, which has only {@link #bodyBytes}
     */
    <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change);

    /**
     * Replaces the body of the response to a request with a new API key.
     *
     * @param body the bytes from position to limit; do not modify it afterwards
     * @throws IllegalStateException for one of Kafka's own APIs
     */
    void replaceBodyBytes(ByteBuffer body);

    /**
     * Replaces the response with the API's error response; see {@link FilteredRequest#refuse}.
     *
     * @param error the error
     * @param reason logged at DEBUG, and sent to the client if the response has a field for an error message
     */
    void refuse(Errors error, String reason);

    /**
     * Closes the connection instead of sending the response. What the handler has done stays done.
     */
    void disconnect();

    /**
     * The object that this filter passed to {@link FilteredRequest#attach}.
     *
     * @return the attachment; null if there is none
     */
    @Nullable
    Object attachment();
}
