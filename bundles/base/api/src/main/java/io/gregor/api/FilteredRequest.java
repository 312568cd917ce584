package io.gregor.api;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A request that passes through the filter chain. Owned by the thread that calls the filter, and valid
 * only during that call and its {@linkplain #suspend continuations}.
 *
 * <p>A filter's changes take effect when its call returns. If the call throws or exceeds
 * {@link FiltersApis#filter_limit_ms}, they are discarded.
 */
@ProviderType
public interface FilteredRequest extends Suspendable {
    /**
     * The API key of the header.
     *
     * @return the key of one of Kafka's own APIs, or a new API key (10000 to 32767)
     */
    short apiKey();

    /**
     * The API version of the header.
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
     * The size of the body as the client sent it, without the header.
     *
     * @return bytes, at least 0
     */
    int sizeBytes();

    /**
     * The parsed body of one of Kafka's own APIs, including the changes of earlier filters. The records of a Produce
     * request refer to the receive buffer, so reading them does not copy them.
     *
     * <p>Topics have their names also in versions that carry topic ids (KIP-516). The name of an id that this node does
     * not know is empty. Handlers go by the id, so changing only the name has no effect in those versions.
     *
     * @param type the request class of the API
     * @param <T> the request class of the API
     * @return the body; do not modify it, but call {@link #editBody} or {@link #replaceBody}
     * @throws ClassCastException if the API has a different request class
     * @throws IllegalStateException for a new API key, which has only {@link #bodyBytes}
     */
    <T extends AbstractRequest> T body(Class<T> type);

    /**
     * The body of a new API key, including the changes of earlier filters.
     *
     * @return a read-only buffer with its own position
     * @throws IllegalStateException for one of Kafka's own APIs
     */
    ByteBuffer bodyBytes();

    /**
     * Replaces the body of the request. Later filters and the handler see the new body.
     *
     * @param body a body of the same API and version; do not modify it afterwards
     * @throws IllegalArgumentException if it belongs to another API or version
     */
    void replaceBody(AbstractRequest body);

    /**
     * Copies the body of one of Kafka's own APIs, lets the filter change the copy, and then replaces the body with that copy. Records are shared and
     * not copied, also those that are still in a file. So replace records, and do not write into them.
     *
     * @param type the data class of the API, such as {@code ProduceRequestData.class}
     * @param change changes the copy, and does not keep it
     * @param <T> the data class of the API
     * @throws ClassCastException if the API has another data class
     * @throws IllegalStateException for a new API key, which has only {@link #bodyBytes}
     */
    <T extends ApiMessage> void editBody(Class<T> type, Consumer<? super T> change);

    /**
     * Replaces the body of a request with a new API key. Later filters and the handler see the new body.
     *
     * @param body the bytes from position to limit; do not modify it afterwards
     * @throws IllegalStateException for one of Kafka's own APIs
     */
    void replaceBodyBytes(ByteBuffer body);

    /**
     * Responds to the request. Later filters and the handler are not called.
     *
     * @param response a response of the same API
     * @throws IllegalArgumentException if it belongs to another API
     * @throws IllegalStateException if the filter has already responded to or refused the request
     */
    void answer(AbstractResponse response);

    /**
     * Responds to a request with a new API key. Later filters and the handler are not called.
     *
     * @param body the bytes of the response's body, from position to limit; do not modify it afterwards
     * @throws IllegalStateException if the filter has already responded to or refused the request, or for one of
     *     Kafka's own APIs
     */
    void answerBytes(ByteBuffer body);

    /**
     * Refuses the request. The client receives the API's error response, with the error in every error field. If the
     * client expects no response (acks=0), or the API key is a new one without {@link ServesApi#api_errors},
     * the node closes the connection instead.
     *
     * @param error the error, such as {@code POLICY_VIOLATION}; not {@code NONE}
     * @param reason logged at DEBUG, and sent to the client if the response has a field for an error message
     * @throws IllegalArgumentException if the error is {@code NONE}
     * @throws IllegalStateException if the filter has already responded to or refused the request
     */
    void refuse(Errors error, String reason);

    /**
     * Refuses one topic of the request, and lets the others pass. Later filters and the handler get the request without
     * it. The node adds the topic's error to the response after this filter has seen that. If the client expects no
     * response (acks=0), the node appends the other topics' records and then closes the connection.
     *
     * <p>It works for Produce, ListOffsets, Metadata, OffsetCommit, TxnOffsetCommit, CreateTopics, CreatePartitions,
     * DeleteTopics, DeleteRecords, AlterConfigs and IncrementalAlterConfigs. The first refusal of a topic counts, and none
     * does if the filter also responds to the whole request.
     *
     * @param name as {@link #body} has it, so the empty name stands for unknown ids; a name that the request lacks is ignored
     * @param error the error, such as {@code POLICY_VIOLATION}; not {@code NONE}
     * @param reason sent to the client if the response has a field for an error message
     * @throws IllegalArgumentException if the error is {@code NONE}
     * @throws IllegalStateException for any other API; call {@link #refuse} there
     */
    void refuseTopic(String name, Errors error, String reason);

    /**
     * Closes the connection without a response. Later filters and the handler are not called.
     *
     * @throws IllegalStateException if the filter has already responded to or refused the request
     */
    void disconnect();

    /**
     * Stores an object that this filter needs when it sees the response to this request.
     *
     * @param attachment the object that {@link FilteredResponse#attachment} returns to the same filter
     */
    void attach(Object attachment);
}
