package io.gregor.shared.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A schema with its imports as the text of a setting: {@code gzip:} and then, in Base64, the schema and each import's name
 * and text, divided by NUL. Immutable.
 */
record PackedSchema(String text, Map<String, String> imports) {
    private static final String MARK = "gzip:";
    private static final int MAX_BYTES = 4 << 20;

    /** A text without the mark is the schema itself. */
    static PackedSchema parse(String stored) {
        if (!stored.startsWith(MARK)) {
            return new PackedSchema(stored, Map.of());
        }
        byte[] packed = Base64.getDecoder().decode(stored.substring(MARK.length()));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            String[] texts = new String(bounded(in.readNBytes(MAX_BYTES + 1)), UTF_8).split("\0", -1);
            Map<String, String> imports = new LinkedHashMap<>();
            for (int i = 2; i < texts.length; i += 2) {
                imports.put(texts[i - 1], texts[i]);
            }
            return new PackedSchema(texts[0], imports);
        } catch (IOException damaged) {
            throw new IllegalArgumentException(
                    "the stored schema is incomplete; give it again with contract:set", damaged);
        }
    }

    private static byte[] bounded(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("a schema and its imports may have " + MAX_BYTES + " bytes together");
        }
        return bytes;
    }

    @Override
    public String toString() {
        StringBuilder all = new StringBuilder(text);
        imports.forEach(
                (name, one) -> all.append('\0').append(name).append('\0').append(one));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bounded(all.toString().getBytes(UTF_8)));
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return MARK + Base64.getEncoder().encodeToString(packed.toByteArray());
    }
}
