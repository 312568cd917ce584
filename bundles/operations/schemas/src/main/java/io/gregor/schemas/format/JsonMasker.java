package io.gregor.schemas.format;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.schemas.json.JsonTokens;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Replaces fields of JSON in one pass of the parser, and copies all other tokens as they are. Owned by the calling thread. */
final class JsonMasker {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int ANY_TOKEN = -1;

    /** Texts of the formats that JSON Schema knows. */
    private static final List<String> OF_FORMATS = List.of(
            "masked@example.com",
            "1970-01-01T00:00:00Z",
            "1970-01-01",
            "00:00:00Z",
            "P0D",
            "0.0.0.0",
            "::",
            "urn:masked:0",
            "masked",
            "");

    private final PlainJson json;
    private final JsonTokens tokens;
    private final Replacer replacer;
    private final Splice out;

    JsonMasker(PlainJson json, JsonTokens tokens, Replacer replacer, Splice out) {
        this.json = json;
        this.tokens = tokens;
        this.replacer = replacer;
        this.out = out;
    }

    /** Consumes the value at which the tokens stand. */
    void walk(PathTree fields, Shape shape) throws IOException {
        JsonToken token = tokens.current();
        if (fields.isMasked()) {
            replace(shape);
        } else if (token == JsonToken.START_OBJECT) {
            for (String name = tokens.nextField(fields.initials());
                    name != null;
                    name = tokens.nextField(fields.initials())) {
                PathTree below = fields.child(name);
                if (below == null) {
                    tokens.skip();
                } else {
                    walk(below, fieldOf(shape, name));
                }
            }
        } else if (token == JsonToken.START_ARRAY && shape.kind() == Shape.Kind.MAP) {
            while (tokens.next() != JsonToken.END_ARRAY) {
                walkEntry(fields, shape.parts().get(0));
            }
        } else if (token == JsonToken.START_ARRAY) {
            while (tokens.next() != JsonToken.END_ARRAY) {
                walk(fields, itemOf(shape));
            }
        } else if (token != JsonToken.VALUE_NULL && fields.covers(tokens.text())) {
            replace(shape);
        }
    }

    /** JsonConverter writes a map whose keys are no texts as an array of pairs. */
    private void walkEntry(PathTree fields, Shape ofValues) throws IOException {
        if (tokens.current() != JsonToken.START_ARRAY || tokens.next() == JsonToken.END_ARRAY) {
            throw new Violation("", "envelope: an entry of a map must be a pair");
        }
        PathTree below = fields.child(tokens.text());
        tokens.skip();
        while (tokens.next() != JsonToken.END_ARRAY) {
            if (below == null) {
                tokens.skip();
            } else {
                walk(below, ofValues);
            }
        }
    }

    private static Shape fieldOf(Shape shape, String name) {
        return shape.kind() == Shape.Kind.MAP
                ? shape.parts().get(0)
                : Objects.requireNonNullElse(shape.field(name), Shape.UNKNOWN);
    }

    static Shape itemOf(Shape shape) {
        return shape.kind() == Shape.Kind.LIST ? shape.parts().get(0) : Shape.UNKNOWN;
    }

    /** Consumes and replaces the value at which the tokens stand. */
    void replace(Shape shape) throws IOException {
        int start = tokens.start();
        byte[] next = replacement(shape);
        out.replace(start, tokens.end(), next);
    }

    private byte[] replacement(Shape shape) throws IOException {
        if (!json.keepsTypes() && replacer.isConstant()) {
            tokens.skip();
            byte[] same = replacer.recall(shape, ANY_TOKEN);
            return same != null
                    ? same
                    : replacer.remember(
                            shape,
                            ANY_TOKEN,
                            encoded(replacer.isNull() ? NODES.nullNode() : NODES.textNode(replacer.text(""))));
        }
        JsonToken token = tokens.current();
        int form = token.isBoolean() ? JsonToken.VALUE_TRUE.id() : token.id();
        byte[] known = replacer.recall(shape, form);
        if (known != null) {
            return known;
        }
        JsonNode next = replaced(tokens.tree(), shape);
        // A text that must fit a pattern is made from the original.
        boolean isConstant = replacer.isConstant()
                && token.isScalarValue()
                && token != JsonToken.VALUE_NULL
                && (!next.isTextual() || shape.accepts(NODES.textNode(shape.maskedText("", replacer))));
        return isConstant ? replacer.remember(shape, form, encoded(next)) : encoded(next);
    }

    boolean writesNull() {
        return replacer.isNull();
    }

    /** Most replacements are texts, for which a generator would cost more than the rest of the record. */
    private static byte[] encoded(JsonNode value) {
        return Utils.utf8(
                value.isTextual()
                        ? '"' + String.valueOf(JsonStringEncoder.getInstance().quoteAsString(value.textValue())) + '"'
                        : value.toString());
    }

    private JsonNode replaced(JsonNode value, Shape shape) throws IOException {
        if (value.isNull() || (replacer.isNull() && shape.accepts(NODES.nullNode()))) {
            return NODES.nullNode();
        }
        return switch (shape.kind()) {
            case DECIMAL -> decimal(value, shape.scale());
            case BYTES -> NODES.binaryNode(replacer.bytes(value.binaryValue()));
            case TIME -> NODES.numberNode(0);
            case MAP -> value.isArray() ? NODES.arrayNode() : NODES.objectNode();
            default -> value.isContainerNode() ? container(value, shape) : fitting(candidates(value, shape), shape);
        };
    }

    /** In the three forms of JsonConverter and Debezium. */
    private JsonNode decimal(JsonNode value, int scale) {
        if (value.isObject()) {
            return NODES.objectNode().put("scale", 0).put("value", new byte[1]);
        }
        BigInteger unscaled = replacer.unscaled(scale, Integer.MAX_VALUE);
        return value.isTextual()
                ? NODES.binaryNode(unscaled.toByteArray())
                : DecimalNode.valueOf(new BigDecimal(unscaled, scale));
    }

    /** A name that the schema does not have is data, and goes with its value. */
    private JsonNode container(JsonNode value, Shape shape) throws IOException {
        if (value.isArray()) {
            ArrayNode items = NODES.arrayNode();
            for (JsonNode item : value) {
                items.add(replaced(item, itemOf(shape)));
            }
            return items;
        }
        ObjectNode fields = NODES.objectNode();
        for (Map.Entry<String, JsonNode> one : value.properties()) {
            Shape field = shape.field(one.getKey());
            if (field != null) {
                fields.set(one.getKey(), replaced(one.getValue(), field));
            }
        }
        return fields;
    }

    /** The best first. They are made one by one, since the first nearly always fits. */
    private List<Supplier<JsonNode>> candidates(JsonNode value, Shape shape) {
        if (value.isBoolean()) {
            return List.of(() -> NODES.booleanNode(false));
        }
        if (value.isNumber()) {
            return List.of(() -> value.isIntegralNumber()
                    ? NODES.numberNode(replacer.integer(value.bigIntegerValue(), shape.bits()))
                    : NODES.numberNode(replacer.fraction()));
        }
        String text = value.textValue();
        Supplier<JsonNode> best = () -> NODES.textNode(shape.maskedText(text, replacer));
        Supplier<JsonNode> uuid = () -> NODES.textNode(replacer.uuid(text));
        Supplier<JsonNode> address = () -> NODES.textNode(replacer.text(text) + "@example.com");
        Supplier<JsonNode> alike = () -> NODES.textNode(replacer.lookAlike(text));
        return replacer.isConstant() ? List.of(best, address, uuid, alike) : List.of(best, alike, uuid, address);
    }

    /** If nothing fits, the secret is replaced all the same. */
    private static JsonNode fitting(List<Supplier<JsonNode>> candidates, Shape shape) {
        JsonNode best = candidates.get(0).get();
        if (shape.accepts(best)) {
            return best;
        }
        return Stream.of(
                        candidates.stream().skip(1).map(Supplier::get),
                        shape.examples().stream(),
                        OF_FORMATS.stream().<JsonNode>map(NODES::textNode))
                .flatMap(Function.identity())
                .filter(shape::accepts)
                .findFirst()
                .orElse(best);
    }
}
