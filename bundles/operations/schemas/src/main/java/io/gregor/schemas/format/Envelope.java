package io.gregor.schemas.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What Kafka Connect's JsonConverter writes: an object with the two fields {@code schema} and {@code payload}. Immutable.
 *
 * @param schema reads and masks the payload
 * @param from where the payload begins in the bytes, and {@code to} where it ends
 */
public record Envelope(CompiledSchema schema, int from, int to) {
    static final String SCHEMA = "schema";
    static final String PAYLOAD = "payload";

    private static final int LOOKED_AT_BYTES = 32;

    /** Finds envelopes. Each record repeats its schema, so the last one is kept. Owned by the thread that has the batch. */
    public static final class Finder {
        private byte[] lastText = new byte[0];
        private @Nullable ConnectSchema last;

        /** Null for other JSON, and for other bytes. */
        public @Nullable Envelope find(byte[] bytes) {
            if (!mayBeOne(bytes)) {
                return null;
            }
            try (JsonParser parser = PlainJson.Syntax.TOLERANT.mapper.createParser(bytes)) {
                parser.nextToken();
                Map<String, int[]> ranges = new HashMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    int start = (int) parser.currentTokenLocation().getByteOffset();
                    parser.skipChildren().finishToken();
                    int[] range = {start, (int) parser.currentLocation().getByteOffset()};
                    if (!(name.equals(SCHEMA) || name.equals(PAYLOAD)) || ranges.put(name, range) != null) {
                        return null;
                    }
                }
                int[] schema = ranges.get(SCHEMA);
                int[] payload = ranges.get(PAYLOAD);
                ConnectSchema found =
                        schema == null || parser.nextToken() != null ? null : schema(bytes, schema[0], schema[1]);
                return found == null || payload == null ? null : new Envelope(found, payload[0], payload[1]);
            } catch (IOException reportedByTheReaderOfJson) {
                return null;
            }
        }

        private @Nullable ConnectSchema schema(byte[] bytes, int from, int to) throws IOException {
            if (!Arrays.equals(lastText, 0, lastText.length, bytes, from, to)) {
                JsonNode tree = PlainJson.Syntax.TOLERANT.mapper.readTree(bytes, from, to - from);
                last = tree.isNull() || ConnectSchema.isOne(tree) ? new ConnectSchema(tree, true) : null;
                lastText = Arrays.copyOfRange(bytes, from, to);
            }
            return last;
        }

        /** Spares other JSON a pass of the parser. */
        private static boolean mayBeOne(byte[] bytes) {
            int at = 0;
            while (at < Math.min(bytes.length, LOOKED_AT_BYTES) && bytes[at] != '"') {
                at++;
            }
            int length = Math.min(bytes.length - at, PAYLOAD.length() + 2);
            if (length < 2 || (bytes[at + 1] != 's' && bytes[at + 1] != 'p')) {
                return false;
            }
            String name = new String(bytes, at, length, ISO_8859_1);
            return name.startsWith('"' + SCHEMA + '"') || name.equals('"' + PAYLOAD + '"');
        }
    }
}
