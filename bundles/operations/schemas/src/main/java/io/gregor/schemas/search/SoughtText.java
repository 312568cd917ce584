package io.gregor.schemas.search;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A text that a field must equal. Looking for its bytes is far cheaper than decoding a record. Immutable. */
public final class SoughtText {
    /** A decoder writes this for bytes that are no UTF-8. */
    private static final char REPLACEMENT = '\uFFFD';

    private final List<String> path;

    /** Each character is one byte of UTF-8, because the JVM searches such strings with vector instructions. */
    private final String bytes;

    private final String quotedName;

    private SoughtText(List<String> path, String text) {
        this.path = List.copyOf(path);
        this.bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        this.quotedName = '"' + path.get(path.size() - 1) + '"';
    }

    /**
     * Returns the text, unless other bytes could be decoded to it.
     *
     * @param path the names from the top of the value to the field; at least one
     */
    public static Optional<SoughtText> of(List<String> path, String text) {
        return text.chars().anyMatch(unit -> unit == REPLACEMENT || Character.isSurrogate((char) unit))
                ? Optional.empty()
                : Optional.of(new SoughtText(path, text));
    }

    public List<String> path() {
        return path;
    }

    /** Whether the text's bytes occur anywhere. */
    public boolean isIn(byte[] record) {
        return new String(record, StandardCharsets.ISO_8859_1).contains(bytes);
    }

    /**
     * Whether this JSON may hold the text. Also true if it is no object or lacks the field's name, so that the search decodes it
     * and reports that to the user.
     */
    public boolean mayBeInJson(byte[] json) {
        String all = new String(json, StandardCharsets.ISO_8859_1);
        return !all.startsWith("{")
                || !all.endsWith("}")
                || all.contains(bytes)
                || !all.contains(quotedName)
                || hasDisguise(json);
    }

    /** An escape, or a byte that may begin a sequence of UTF-8 that is longer than it must be, which the parser accepts. */
    private static boolean hasDisguise(byte[] json) {
        for (byte one : json) {
            if (one == '\\' || (one < 0 && ((one & 0xFE) == 0xC0 || one == (byte) 0xE0 || one == (byte) 0xF0))) {
                return true;
            }
        }
        return false;
    }
}
