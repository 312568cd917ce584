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
import io.gregor.schemas.search.SoughtText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * JSON that is read without being checked against a schema. Immutable.
 *
 * @param shape what a mask must keep to
 * @param keepsTypes whether a masked number stays a number even if the shape is unknown
 */
public record PlainJson(Syntax syntax, Shape shape, boolean keepsTypes) implements CompiledSchema {
    private static final int MAX_TOKENS = 500_000;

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
        try (JsonParser parser = syntax.mapper.createParser(bytes)) {
            JsonNode value = parser.nextToken() == JsonToken.START_OBJECT && !wanted.isAll()
                    ? fields(parser, wanted)
                    : syntax.mapper.readTree(parser);
            requireOneValue(value != null, parser);
            budget.spend(parser.currentTokenCount());
            return value;
        } catch (IOException malformed) {
            throw violation(malformed);
        }
    }

    private JsonNode fields(JsonParser parser, Wanted wanted) throws IOException {
        ObjectNode kept = syntax.mapper.createObjectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (!wanted.has(name)) {
                parser.skipChildren();
            } else if (kept.replace(name, syntax.mapper.readTree(parser)) != null) {
                throw new Violation("", "syntax: must not have a name twice");
            }
        }
        return kept;
    }

    @Override
    public byte @Nullable [] mask(byte[] bytes, PathTree fields, Replacer replacer, Budget budget) {
        try (JsonParser parser = syntax.mapper.createParser(bytes)) {
            boolean hasValue = parser.nextToken() != null;
            Splice out = new Splice(bytes);
            if (hasValue) {
                JsonMasker masker = new JsonMasker(this, parser, replacer, out);
                if (fields.isClosed()) {
                    new JsonAllowList(parser, masker, bytes, out).walk(fields, shape);
                } else {
                    masker.walk(fields, shape);
                }
            }
            requireOneValue(hasValue, parser);
            return out.result();
        } catch (IOException malformed) {
            throw violation(malformed);
        }
    }

    static void requireOneValue(boolean hasValue, JsonParser parser) throws IOException {
        if (!hasValue || parser.nextToken() != null) {
            throw new Violation("", "syntax: must be one value of JSON");
        }
    }

    static Violation violation(IOException fault) {
        return fault instanceof StreamConstraintsException tooMuch
                ? new Violation(
                                "",
                                "limit: JSON may have " + Budget.MAX_DEPTH + " levels and " + MAX_TOKENS + " tokens",
                                tooMuch.getOriginalMessage())
                        .sound(true)
                : new Violation(
                        "",
                        "syntax: must be JSON",
                        String.valueOf(fault.getMessage()).split("\n| for `", 2)[0]);
    }
}
