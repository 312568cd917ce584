package io.gregor.example.masking;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.InvalidRecordException;

/**
 * Masks fields in a JSON value. The parser locates each field, and only those bytes are replaced. Numbers, white space
 * and field order stay as the producer wrote them. Owned by the calling thread.
 */
final class JsonMask {
    private static final byte[] MASK = "\"***\"".getBytes(US_ASCII);
    private static final int BYTE_ORDER_MARK = 0xef;
    private static final int BUFFERS = 32;
    /** Avoids thread-local buffers, which would outlive this bundle, and does not intern field names from clients. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.newBoundedPool(BUFFERS))
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private final byte[] value;
    private final JsonParser parser;
    private final ByteArrayOutputStream masked = new ByteArrayOutputStream(0);
    /** How many bytes of the value have been processed into {@link #masked}. */
    private int copied;

    private JsonMask(byte[] value, JsonParser parser) {
        this.value = value;
        this.parser = parser;
    }

    /** Whether the value starts like a JSON object or array. */
    static boolean mayBeJson(ByteBuffer value) {
        ByteBuffer rest = value.duplicate();
        while (rest.hasRemaining()) {
            int next = rest.get() & 0xff;
            if (next == '{' || next == '[' || next == BYTE_ORDER_MARK) {
                return true;
            }
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
                return false;
            }
        }
        return false;
    }

    /**
     * Masks every non-null occurrence of the fields, including those in arrays of objects and in concatenated JSON
     * values.
     *
     * @return the same array if it contains none of the fields or is not JSON
     * @throws InvalidRecordException if the JSON is nested too deeply or is not UTF-8
     */
    static byte[] mask(byte[] value, MaskedField fields) {
        try (JsonParser parser = JSON.createParser(value)) {
            JsonMask mask = new JsonMask(value, parser);
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                mask.value(token, fields);
            }
            return mask.result();
        } catch (StreamConstraintsException overLimit) {
            throw new InvalidRecordException("cannot be masked: " + overLimit.getOriginalMessage());
        } catch (JsonProcessingException | CharConversionException noJson) {
            return value;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** The parser's nesting limit bounds the recursion. */
    private void value(JsonToken token, MaskedField field) throws IOException {
        if (field.isMasked()) {
            if (token != JsonToken.VALUE_NULL) {
                replace();
            }
        } else if (token == JsonToken.START_OBJECT) {
            for (JsonToken next = parser.nextToken(); next != JsonToken.END_OBJECT; next = parser.nextToken()) {
                MaskedField inner = field.inner(parser.currentName());
                JsonToken innerToken = parser.nextToken();
                if (inner == null) {
                    parser.skipChildren();
                } else {
                    value(innerToken, inner);
                }
            }
        } else if (token == JsonToken.START_ARRAY) {
            for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                value(next, field);
            }
        }
    }

    private void replace() throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        int end = (int) parser.currentLocation().getByteOffset();
        if (start < 0 || end < 0) {
            throw new InvalidRecordException("cannot be masked: JSON that is not in UTF-8");
        }
        if (!Arrays.equals(value, start, end, MASK, 0, MASK.length)) {
            masked.write(value, copied, start - copied);
            masked.write(MASK, 0, MASK.length);
            copied = end;
        }
    }

    private byte[] result() {
        if (copied == 0) {
            return value;
        }
        masked.write(value, copied, value.length - copied);
        return masked.toByteArray();
    }
}
