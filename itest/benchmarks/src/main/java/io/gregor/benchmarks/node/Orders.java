package io.gregor.benchmarks.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** One order of about 1 KB in JSON and in Avro, with both schemas. It has 24 fields, 9 of them in nested records. Immutable. */
final class Orders {
    static final ObjectNode SMALL = JsonNodeFactory.instance
            .objectNode()
            .put("id", 4_711)
            .put("amount", 19.5)
            .put("note", "x".repeat(65));

    private Orders() {}

    /** Avro has no names in its bytes, so its texts must be longer for the same size. */
    static ObjectNode order(int textChars) {
        ObjectNode order = JsonNodeFactory.instance
                .objectNode()
                .put("id", 4_711_000_123L)
                .put("amount", 19.5)
                .put("quantity", 3)
                .put("createdAt", 1_800_000_000_000L)
                .put("gift", false);
        String text = "lorem ipsum dolor sit amet ".repeat(4).substring(0, textChars);
        Stream.of("status", "currency", "channel", "article", "coupon", "session", "note")
                .forEach(name -> order.put(name, text));
        ObjectNode customer = order.putObject("customer")
                .put("number", 90_210)
                .put("name", text)
                .put("email", text)
                .put("phone", text);
        ObjectNode address = customer.putObject("address");
        Stream.of("street", "city", "region", "country").forEach(name -> address.put(name, text));
        order.putArray("tags").add(text).add(text);
        return order.put("weight", 1.25);
    }

    /** Demands each field with its type, and allows no other. */
    static ObjectNode jsonSchema(JsonNode value) {
        ObjectNode schema = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "type",
                        value.isIntegralNumber()
                                ? "integer"
                                : value.getNodeType().name().toLowerCase(Locale.ROOT));
        value.forEachEntry((name, field) -> {
            schema.put("additionalProperties", false)
                    .withObjectProperty("properties")
                    .set(name, jsonSchema(field));
            schema.withArrayProperty("required").add(name);
        });
        return value.isArray() ? schema.set("items", jsonSchema(value.get(0))) : schema;
    }

    static ObjectNode avroSchema(String name, JsonNode value) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        value.forEachEntry((key, field) ->
                schema.withArrayProperty("fields").addObject().put("name", key).set("type", avroSchema(key, field)));
        return switch (value.getNodeType()) {
            case OBJECT -> schema.put("type", "record").put("name", name);
            case ARRAY -> schema.put("type", "array").set("items", avroSchema(name, value.get(0)));
            case NUMBER -> schema.put("type", value.isDouble() ? "double" : "long");
            default -> schema.put("type", value.isBoolean() ? "boolean" : "string");
        };
    }

    static byte[] avro(JsonNode value) {
        ByteBuffer bytes = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
        write(value, bytes);
        return Utils.toArray(bytes.flip());
    }

    private static void write(JsonNode value, ByteBuffer bytes) {
        if (value.isObject()) {
            value.forEach(field -> write(field, bytes));
        } else if (value.isArray()) {
            ByteUtils.writeVarlong(value.size(), bytes);
            value.forEach(item -> write(item, bytes));
            bytes.put((byte) 0);
        } else if (value.isTextual()) {
            ByteUtils.writeVarlong(value.textValue().length(), bytes);
            bytes.put(Utils.utf8(value.textValue()));
        } else if (value.isDouble()) {
            bytes.putDouble(value.doubleValue());
        } else if (value.isBoolean()) {
            bytes.put((byte) value.asInt());
        } else {
            ByteUtils.writeVarlong(value.longValue(), bytes);
        }
    }
}
