package io.gregor.testing;

import java.nio.ByteBuffer;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * The common part of fake requests and responses: a header, and either a parsed body or the bytes of a new API key.
 * Owned by the test's thread.
 *
 * @param <B> the class of parsed bodies
 */
abstract class FakeExchange<B> {
    private final RequestContext context;
    private @Nullable B body;
    private @Nullable ByteBuffer bytes;

    FakeExchange(RequestContext context, @Nullable B body, @Nullable ByteBuffer bytes) {
        this.context = context;
        this.body = body;
        this.bytes = bytes;
    }

    /** The API key of the header. */
    public final short apiKey() {
        return context.header.data().requestApiKey();
    }

    /** The API version of the header. */
    public final short apiVersion() {
        return context.header.apiVersion();
    }

    /** The request header and the client's identity. */
    public final RequestContext context() {
        return context;
    }

    /** The body of a new API key. */
    public final ByteBuffer bodyBytes() {
        if (bytes == null) {
            throw new IllegalStateException("one of Kafka's own APIs has a parsed body: apiKey=" + apiKey());
        }
        return bytes.asReadOnlyBuffer();
    }

    final boolean hasOwnBody() {
        return body != null;
    }

    /** The body of one of Kafka's own APIs. */
    final B ownBody() {
        if (body == null) {
            throw new IllegalStateException("a new API key has no parsed body: apiKey=" + apiKey());
        }
        return body;
    }

    final void put(B other) {
        body = other;
    }

    final void putBytes(ByteBuffer other) {
        bytes = other.slice();
    }
}
