package io.gregor.schemas.json;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of one record in JSON. Masks and checks are written once against this interface, and run on the {@link JsonScanner}
 * first, and on Jackson if that has a doubt. Owned by the calling thread.
 */
public interface JsonTokens {
    long ANY_INITIAL = -1;

    /** Goes to the next token and returns it; {@code NOT_AVAILABLE} at the end. */
    JsonToken next() throws IOException;

    JsonToken current();

    /** That of a name, a text, or another single value. */
    String text() throws IOException;

    double number() throws IOException;

    /** Goes to the end of the value that begins here. */
    void skip() throws IOException;

    /** The same as {@link #skip}, and returns the value. */
    JsonNode tree() throws IOException;

    /** The index of the token's first byte. */
    int start();

    /** The index after a value that was skipped or read as a tree. */
    int end() throws IOException;

    /** How many tokens were read. */
    long count();

    /** Goes to the value of the object's next field, and returns its name; null at the object's end. */
    default @Nullable String nextField() throws IOException {
        if (next() != JsonToken.FIELD_NAME) {
            return null;
        }
        String name = text();
        next();
        return name;
    }

    /** Like {@link #nextField()}, but it may skip fields whose names begin with none of these {@link #initials}. */
    default @Nullable String nextField(long initials) throws IOException {
        return nextField();
    }

    /** A set of bits, one for the first letter of each name. Letters may share a bit. */
    static long initials(Set<String> names) {
        long bits = 0;
        for (String name : names) {
            bits |= initial(name);
        }
        return bits;
    }

    static long initial(String name) {
        return name.isEmpty() || name.charAt(0) > Byte.MAX_VALUE ? ANY_INITIAL : 1L << name.charAt(0);
    }
}
