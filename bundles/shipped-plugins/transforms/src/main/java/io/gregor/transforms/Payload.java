package io.gregor.transforms;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A key or value as JSON: maps, lists, texts, numbers and booleans. Owned by the calling thread.
 *
 * @param schemaId what a registry's serializer has put before it, or nothing
 */
record Payload(ByteBuffer schemaId, @Nullable Object content) {
    private static final int SCHEMA_ID_BYTES = 5;

    /** With two values of one name, a rule and a consumer could take different ones. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(100)
                            .maxTokenCount(500_000)
                            .maxNameLength(1_000)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** Throws an IllegalArgumentException if the bytes are not JSON. */
    static Payload parse(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return new Payload(ByteBuffer.allocate(0), null);
        }
        byte[] bytes = Utils.toArray(buffer);
        int start = bytes.length > SCHEMA_ID_BYTES && bytes[0] == 0 ? SCHEMA_ID_BYTES : 0;
        try {
            return new Payload(
                    ByteBuffer.wrap(bytes, 0, start), JSON.readValue(bytes, start, bytes.length - start, Object.class));
        } catch (IOException malformed) {
            throw new IllegalArgumentException("it is not JSON", malformed);
        }
    }

    /** Other content under the same schema id. */
    @Nullable
    ByteBuffer encode(@Nullable Object next) {
        if (next == null) {
            return null;
        }
        try {
            byte[] json = JSON.writeValueAsBytes(next);
            return ByteBuffer.allocate(schemaId.remaining() + json.length)
                    .put(schemaId.duplicate())
                    .put(json)
                    .flip();
        } catch (JsonProcessingException unfit) {
            throw new IllegalArgumentException("the result is not JSON", unfit);
        }
    }
}
