package io.gregor.benchmarks.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;

/** Orders in JSON that differ in size, fields, script and spelling, with keys and headers. Each run gets the same. Owned by the main thread. */
final class VariedOrders {
    private static final List<String> WORDS = List.of(
            "parcel",
            "leave",
            "at",
            "the",
            "door",
            "second",
            "floor",
            "blue",
            "cotton",
            "Größe",
            "café",
            "żółty",
            "доставка",
            "お届け",
            "配送",
            "📦",
            "\"fragile\"",
            "line\nbreak",
            "C:\\orders",
            "https://example.com/a/b");
    private static final List<String> OPTIONAL =
            List.of("coupon", "note", "giftMessage", "delivery_instructions", "référence", "utm.source");

    /** As Jackson writes by default, as Python does with escapes for all that is not ASCII, and with indentation. */
    private static final List<ObjectWriter> WRITERS = List.of(
            new ObjectMapper().writer(),
            new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII),
            new ObjectMapper().writer(),
            new ObjectMapper().writerWithDefaultPrettyPrinter());

    private final Random random = new Random(1);
    private final int maxItems;

    VariedOrders(int maxItems) {
        this.maxItems = maxItems;
    }

    ObjectNode next() {
        ObjectNode order = JsonNodeFactory.instance
                .objectNode()
                .put("id", random.nextLong(1L << 40))
                .put("amount", random.nextInt(100_000) / 100.0)
                .put("gift", random.nextBoolean());
        for (String name : OPTIONAL) {
            if (random.nextBoolean()) {
                order.put(name, random.nextInt(4) == 0 ? null : text(30));
            }
        }
        order.putObject("customer")
                .put("name", text(3))
                .put("email", "user" + random.nextInt(1_000_000) + "@example.com")
                .putObject("address")
                .put("street", text(4))
                .put("city", text(2));
        ArrayNode items = order.putArray("items");
        for (int left = random.nextInt(maxItems); left >= 0; left--) {
            items.addObject().put("article", id()).put("title", text(8)).put("quantity", 1 + random.nextInt(12));
        }
        return order;
    }

    byte[] key() {
        return Utils.utf8(id());
    }

    Header[] headers() {
        return new Header[] {
            new RecordHeader("traceparent", Utils.utf8("00-" + id() + "-01")),
            new RecordHeader("content-type", Utils.utf8("application/json"))
        };
    }

    /** The index chooses the spelling. */
    static byte[] bytes(JsonNode order, int index) {
        try {
            return Utils.utf8(WRITERS.get(index % WRITERS.size()).writeValueAsString(order));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private String id() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    private String text(int maxWords) {
        return random.ints(1 + random.nextInt(maxWords), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(" "));
    }
}
