package io.gregor.schemas.format;

import com.fasterxml.jackson.core.JsonToken;
import io.gregor.schemas.json.JsonTokens;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Walks JSON under a closed {@link PathTree}. It copies what is shown, has a masker replace the other fields that the schema
 * declares, and leaves out the rest, whose names can be data. Owned by the calling thread.
 */
final class JsonAllowList {
    private static final int NONE = -1;

    private final JsonTokens tokens;
    private final JsonMasker masker;
    private final byte[] bytes;
    private final Splice out;

    JsonAllowList(JsonTokens tokens, JsonMasker masker, byte[] bytes, Splice out) {
        this.tokens = tokens;
        this.masker = masker;
        this.bytes = bytes;
        this.out = out;
    }

    /** Consumes the value at which the tokens stand. */
    void walk(PathTree fields, Shape shape) throws IOException {
        JsonToken token = tokens.current();
        if (token.isScalarValue()) {
            if (!stays(fields)) {
                masker.replace(shape);
            }
        } else if (shape.kind() == Shape.Kind.DECIMAL && fields.masksValue()) {
            masker.replace(shape);
        } else if (token == JsonToken.START_OBJECT || shape.kind() == Shape.Kind.MAP) {
            members(shape.kind() == Shape.Kind.DECIMAL ? fields.ofOneValue() : fields, shape);
        } else {
            items(fields, JsonMasker.itemOf(shape));
        }
    }

    private void items(PathTree fields, Shape shape) throws IOException {
        while (tokens.next() != JsonToken.END_ARRAY) {
            walk(fields, shape);
        }
    }

    /** Whether the single value at which the tokens stand is copied. */
    private boolean stays(PathTree fields) throws IOException {
        return tokens.current() == JsonToken.VALUE_NULL
                || fields.showsValue()
                || (!fields.masksValue() && !fields.covers(tokens.text()));
    }

    /** Walks an object, or the array of pairs in which JsonConverter writes a map whose keys are no texts. */
    private void members(PathTree fields, Shape shape) throws IOException {
        boolean hasPairs = tokens.current() == JsonToken.START_ARRAY;
        boolean hasKept = false;
        int droppedFrom = NONE;
        while (!tokens.next().isStructEnd()) {
            int start = tokens.start();
            String name = hasPairs ? keyOfPair() : tokens.text();
            requirePair(!tokens.next().isStructEnd());
            PathTree below = name == null ? null : fields.child(name);
            Shape declared = name == null ? null : shape.fields().get(name);
            if (below != null && (declared != null || isListed(below))) {
                drop(droppedFrom, start);
                droppedFrom = NONE;
                hasKept = true;
                member(below, declared, shape);
            } else {
                droppedFrom = droppedFrom == NONE ? start : droppedFrom;
                tokens.skip();
            }
            requirePair(!hasPairs || tokens.next() == JsonToken.END_ARRAY);
        }
        drop(hasKept ? commaBefore(droppedFrom) : droppedFrom, tokens.start());
    }

    private boolean isListed(PathTree fields) throws IOException {
        return !fields.isMasked() && (tokens.current().isStructStart() || stays(fields));
    }

    private void member(PathTree fields, @Nullable Shape declared, Shape owner) throws IOException {
        if (declared == null) {
            walk(fields, owner.kind() == Shape.Kind.MAP ? owner.parts().get(0) : Shape.UNKNOWN);
        } else if (fields.isMasked() && masker.writesNull()) {
            masker.replace(declared);
        } else {
            walk(fields, declared);
        }
    }

    /** Null for a key that is a record or a list, which no path can name. */
    private @Nullable String keyOfPair() throws IOException {
        requirePair(tokens.current() == JsonToken.START_ARRAY && tokens.next() != JsonToken.END_ARRAY);
        String key = tokens.current().isScalarValue() ? tokens.text() : null;
        tokens.skip();
        return key;
    }

    private static void requirePair(boolean isOne) {
        if (!isOne) {
            throw new Violation("", "envelope: an entry of a map must be a pair");
        }
    }

    private int commaBefore(int member) {
        int at = member;
        while (at != NONE && bytes[at] != ',') {
            at--;
        }
        return at;
    }

    private void drop(int from, int to) {
        if (from != NONE) {
            out.replace(from, to, Splice.NOTHING);
        }
    }
}
