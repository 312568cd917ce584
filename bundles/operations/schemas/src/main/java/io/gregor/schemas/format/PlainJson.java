package io.gregor.schemas.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.schemas.json.JacksonTokens;
import io.gregor.schemas.json.JsonScanner;
import io.gregor.schemas.json.JsonTokens;
import io.gregor.schemas.search.SoughtText;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * JSON that is read without being checked against a schema. Immutable.
 *
 * @param shape what a mask must keep to
 * @param keepsTypes whether a masked number stays a number even if the shape is unknown
 */
public record PlainJson(Syntax syntax, Shape shape, boolean keepsTypes) implements CompiledSchema {
    static final int MAX_TOKENS = JsonScanner.MAX_TOKENS;

    private static final String NO_JSON = "syntax: must be JSON";
    private static final String IN_BARE_VALUES = "0123456789+-.eE true false null NaN Infinity INF\t\r\n";
    private static final int PROSE_BYTES = 32;
    private static final Pattern END_OF_REASON = Pattern.compile("\n| for `");

    /** Something that is done with the tokens of a record. It may be begun again, so it changes nothing but its budget. */
    interface Work<T> {
        T on(JsonTokens tokens) throws IOException;
    }

    /** How much a parser tolerates. Consumers differ in which of two values of one name they take. */
    public enum Syntax {
        /** No name may come twice. */
        UNIQUE(builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build()),
        /** No name that is read may come twice. A mask replaces both values. */
        STANDARD(builder().build()),
        /** Also NaN and Infinity, which Python writes. */
        TOLERANT(builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build());

        @SuppressWarnings("ImmutableEnumChecker") // it is not configured again
        final ObjectMapper mapper;

        Syntax(JsonFactory factory) {
            mapper = new ObjectMapper(factory).enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);
        }

        /** Gives the work the scanner's tokens, and after a doubt Jackson's. Throws a {@link Violation} if Jackson cannot read the bytes. */
        <T> T read(byte[] bytes, Budget budget, Work<T> work) {
            if (this != UNIQUE && JsonScanner.isTried(bytes)) {
                long spent = budget.spent();
                try {
                    return work.on(new JsonScanner(bytes, mapper));
                } catch (IOException doubt) {
                    budget.rewind(spent);
                }
            }
            try (JsonParser parser = mapper.createParser(bytes)) {
                return work.on(new JacksonTokens(parser, mapper));
            } catch (IOException malformed) {
                throw violation(malformed);
            }
        }

        private static JsonFactoryBuilder builder() {
            return new JsonFactoryBuilder()
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(Budget.MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .maxNameLength(1_000)
                            .build());
        }
    }

    /** The same schema without its checks, if it is a JSON Schema. */
    public static CompiledSchema unchecked(CompiledSchema schema, Syntax syntax) {
        return schema instanceof JsonSchema json ? new PlainJson(syntax, json.shape(), true) : schema;
    }

    @Override
    public boolean mayHold(byte[] bytes, SoughtText text) {
        return text.mayBeInJson(bytes);
    }

    @Override
    public JsonNode read(byte[] bytes, Wanted wanted, Budget budget) {
        budget.spend(bytes.length / 16);
        requireNoProse(bytes);
        return syntax.read(bytes, budget, tokens -> read(tokens, wanted, budget));
    }

    JsonNode read(JsonTokens tokens, Wanted wanted, Budget budget) throws IOException {
        JsonToken first = tokens.next();
        JsonNode value = first == JsonToken.START_OBJECT && !wanted.isAll() ? fields(tokens, wanted) : tokens.tree();
        requireOneValue(first != JsonToken.NOT_AVAILABLE, tokens);
        budget.spend(tokens.count());
        return value;
    }

    private JsonNode fields(JsonTokens tokens, Wanted wanted) throws IOException {
        ObjectNode kept = syntax.mapper.createObjectNode();
        long initials = wanted.initials();
        for (String name = tokens.nextField(initials); name != null; name = tokens.nextField(initials)) {
            if (!wanted.has(name)) {
                tokens.skip();
            } else if (kept.replace(name, tokens.tree()) != null) {
                throw new Violation("", "syntax: must not have a name twice");
            }
        }
        return kept;
    }

    @Override
    public byte @Nullable [] mask(byte[] bytes, PathTree fields, Replacer replacer, Budget budget) {
        requireNoProse(bytes);
        return syntax.read(bytes, budget, tokens -> mask(tokens, bytes, fields, replacer))
                .result();
    }

    Splice mask(JsonTokens tokens, byte[] bytes, PathTree fields, Replacer replacer) throws IOException {
        boolean hasValue = tokens.next() != JsonToken.NOT_AVAILABLE;
        Splice out = new Splice(bytes);
        if (hasValue) {
            JsonMasker masker = new JsonMasker(this, tokens, replacer, out);
            if (fields.isClosed()) {
                new JsonAllowList(tokens, masker, bytes, out).walk(fields, shape);
            } else {
                masker.walk(fields, shape);
            }
        }
        requireOneValue(hasValue, tokens);
        return out;
    }

    static void requireOneValue(boolean hasValue, JsonTokens tokens) throws IOException {
        if (!hasValue || tokens.next() != JsonToken.NOT_AVAILABLE) {
            throw new Violation("", "syntax: must be one value of JSON");
        }
    }

    /** Spares lines of a log and binary data an exception of Jackson, which costs as much as three readable records. */
    private static void requireNoProse(byte[] bytes) {
        if (isProse(bytes)) {
            throw new Violation("", NO_JSON);
        }
    }

    /** Whether a byte that no number, literal or space has comes before any that can begin an object, an array or a text. */
    static boolean isProse(byte[] bytes) {
        for (int i = 0; i < Math.min(bytes.length, PROSE_BYTES); i++) {
            if (IN_BARE_VALUES.indexOf(bytes[i]) < 0) {
                return bytes[i] != '{' && bytes[i] != '[' && bytes[i] != '"';
            }
        }
        return false;
    }

    static Violation violation(IOException fault) {
        return fault instanceof StreamConstraintsException tooMuch
                ? new Violation(
                                "",
                                "limit: JSON may have " + Budget.MAX_DEPTH + " levels and " + MAX_TOKENS + " tokens",
                                tooMuch.getOriginalMessage())
                        .sound(true)
                : new Violation("", NO_JSON, END_OF_REASON.split(String.valueOf(fault.getMessage()), 2)[0]);
    }
}
