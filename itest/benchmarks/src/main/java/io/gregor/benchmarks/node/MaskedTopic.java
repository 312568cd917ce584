package io.gregor.benchmarks.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.benchmarks.node.Orders.Encoding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * What one case of {@link MasksLoad} stores, its rule, and what the consumer must get. Immutable.
 *
 * @param name of the case, and after a conversion of the topic
 * @param rule options of {@code transform:set}; empty for none
 * @param stored the topic repeats these records
 * @param expected the value for each of them; empty if the rule hides all
 */
record MaskedTopic(
        String name,
        Encoding encoding,
        Compression codec,
        String rule,
        List<SimpleRecord> stored,
        List<byte[]> expected) {
    private static final String MASK = "--mask customer.email";
    private static final List<String> LISTED = List.of("id", "amount");
    private static final int VARIED_RECORDS = 1_024;
    private static final int LARGE_ITEMS = 600;

    static List<MaskedTopic> all() {
        List<MaskedTopic> all = new ArrayList<>();
        all.add(of("no mask", Encoding.JSON, "", Encoding.JSON.order(), Encoding.JSON.order()));
        for (Encoding encoding : Encoding.values()) {
            all.add(of("masked " + encoding.title, encoding, MASK, encoding.order(), masked(encoding.order())));
            all.add(of(
                    "all but two, " + encoding.title,
                    encoding,
                    "--mask-all-except " + String.join(" --mask-all-except ", LISTED),
                    encoding.order(),
                    listed(encoding)));
        }
        all.add(of("masked small JSON", Encoding.JSON, MASK, small(), masked(small())));
        all.add(hidden("all hidden", "--hide value.quantity=3", Encoding.JSON.bytes(Encoding.JSON.order())));
        all.add(hidden("unreadable text", MASK, Utils.utf8("2027-01-05 10:15:00 WARN " + "lorem ipsum ".repeat(81))));
        all.add(varied("masked varied JSON", Compression.NONE, VARIED_RECORDS, 6));
        all.add(varied("masked varied JSON with lz4", Compression.lz4().build(), VARIED_RECORDS, 6));
        all.add(varied("masked large JSON with zstd", Compression.zstd().build(), 32, LARGE_ITEMS));
        return all;
    }

    private static MaskedTopic of(String name, Encoding encoding, String rule, JsonNode stored, JsonNode expected) {
        return new MaskedTopic(
                name,
                encoding,
                Compression.NONE,
                rule,
                List.of(record(encoding.bytes(stored))),
                List.of(encoding.bytes(expected)));
    }

    private static MaskedTopic hidden(String name, String rule, byte[] value) {
        return new MaskedTopic(name, Encoding.JSON, Compression.NONE, rule, List.of(record(value)), List.of());
    }

    private static MaskedTopic varied(String name, Compression codec, int count, int maxItems) {
        VariedOrders orders = new VariedOrders(maxItems);
        List<SimpleRecord> stored = new ArrayList<>();
        List<byte[]> expected = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ObjectNode order = orders.next();
            stored.add(new SimpleRecord(
                    System.currentTimeMillis(), orders.key(), VariedOrders.bytes(order, i), orders.headers()));
            expected.add(VariedOrders.bytes(masked(order), i));
        }
        return new MaskedTopic(name, Encoding.JSON, codec, MASK, stored, expected);
    }

    private static SimpleRecord record(byte[] value) {
        return new SimpleRecord(System.currentTimeMillis(), value);
    }

    private static ObjectNode small() {
        ObjectNode order = Orders.SMALL.deepCopy().put("note", "x".repeat(22));
        order.putObject("customer").put("email", "somebody.1@example.com");
        return order;
    }

    private static JsonNode masked(ObjectNode order) {
        order.withObjectProperty("customer").put("email", "***");
        return order;
    }

    /** JSON has no schema here, so its other fields are left out. */
    private static JsonNode listed(Encoding encoding) {
        ObjectNode kept = encoding.order().retain(LISTED);
        return encoding == Encoding.JSON ? kept : ((ObjectNode) neutral(encoding.order())).setAll(kept);
    }

    private static JsonNode neutral(JsonNode value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        value.properties().forEach(field -> field.setValue(neutral(field.getValue())));
        return switch (value.getNodeType()) {
            case ARRAY ->
                nodes.arrayNode()
                        .addAll(value.valueStream().map(MaskedTopic::neutral).toList());
            case STRING -> nodes.textNode("***");
            case NUMBER -> value.isIntegralNumber() ? nodes.numberNode(0) : nodes.numberNode(0.0);
            case BOOLEAN -> nodes.booleanNode(false);
            default -> value;
        };
    }

    double meanValueBytes() {
        return stored.stream()
                .mapToInt(record -> record.value().remaining())
                .average()
                .orElseThrow();
    }

    /** The records from this index on. */
    MemoryRecords batch(long first, int count) {
        return MemoryRecords.withRecords(
                codec,
                LongStream.range(first, first + count)
                        .mapToObj(index -> stored.get((int) (index % stored.size())))
                        .toArray(SimpleRecord[]::new));
    }

    boolean expects(long index, byte[] value) {
        return !expected.isEmpty() && Arrays.equals(value, expected.get((int) (index % expected.size())));
    }
}
