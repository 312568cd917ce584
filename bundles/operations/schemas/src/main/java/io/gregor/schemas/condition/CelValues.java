package io.gregor.schemas.condition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.POJONode;
import dev.cel.common.values.CelByteString;
import dev.cel.common.values.NullValue;
import io.gregor.schemas.format.RecordNode;
import io.gregor.schemas.format.Shapes;
import io.gregor.schemas.format.SymbolNode;
import io.gregor.schemas.format.TimeNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the values of CEL from a record's tree, as far as one condition reads it. Some values have two forms: an enum is
 * a name or a number, and a timestamp a time or a count. Each gets the form in which the condition uses it. Immutable.
 *
 * @param usesTime whether the condition has to do with times at all
 */
record CelValues(boolean usesTime, boolean hasPresence) {
    /** Stands for the fields of a value that is used whole. */
    private static final FieldUse WHOLE = whole();

    /** The fields of a record, of which some are unset. */
    @SuppressWarnings("serial")
    private static final class Fields extends HashMap<String, Object> {
        final transient RecordNode record;

        Fields(RecordNode record) {
            this.record = record;
        }
    }

    private static FieldUse whole() {
        FieldUse use = new FieldUse(List.of());
        use.isWhole = true;
        return use;
    }

    static boolean isSet(Map<?, ?> map, String name) {
        return map instanceof Fields fields ? fields.record.isSet(name) : map.containsKey(name);
    }

    Object of(JsonNode node, FieldUse use) {
        return of(node, use, false);
    }

    private Object of(JsonNode node, FieldUse use, boolean isInWhole) {
        boolean isWhole = isInWhole || use.isWhole || use.below().containsKey(Shapes.ITEM);
        JsonNode meaning = node instanceof RecordNode record ? record.meaning() : null;
        if (meaning != null && use.below().keySet().stream().noneMatch(name -> isOwnField((RecordNode) node, name))) {
            return of(meaning, use, isWhole);
        }
        return switch (node.getNodeType()) {
            case OBJECT -> fields(node, use, isWhole);
            case ARRAY -> {
                FieldUse item = use.below().getOrDefault(Shapes.ITEM, WHOLE);
                yield node.valueStream().map(one -> of(one, item, isWhole)).toList();
            }
            case STRING ->
                node instanceof SymbolNode symbol && use.isNumber ? (Object) symbol.number() : node.textValue();
            case NUMBER -> node instanceof TimeNode time && usesTime && !use.isNumber ? time.time() : number(node);
            case BOOLEAN -> node.booleanValue();
            case BINARY -> CelByteString.of(((BinaryNode) node).binaryValue());
            case POJO -> ((POJONode) node).getPojo();
            default -> NullValue.NULL_VALUE;
        };
    }

    /** As in {@code value.at.seconds}. */
    private static boolean isOwnField(RecordNode record, String name) {
        return record.has(name) || record.defaultOf(name) != null;
    }

    private Map<String, Object> fields(JsonNode node, FieldUse use, boolean isWhole) {
        RecordNode record = hasPresence && node instanceof RecordNode one ? one : null;
        Map<String, Object> map = record == null ? new HashMap<>() : new Fields(record);
        if (isWhole) {
            FieldUse others = use.below().getOrDefault(Shapes.ITEM, WHOLE);
            node.forEachEntry(
                    (name, value) -> map.put(name, of(value, use.below().getOrDefault(name, others), true)));
        }
        use.below().forEach((name, below) -> {
            JsonNode value = node.has(name) || record == null ? node.get(name) : record.defaultOf(name);
            if (value != null && !map.containsKey(name)) {
                map.put(name, of(value, below, false));
            }
        });
        return map;
    }

    /** A Long, a Double, or a BigDecimal for a decimal and for an integer that is too large for a long. */
    static Object number(JsonNode node) {
        if (node.isIntegralNumber() && node.canConvertToLong()) {
            return node.longValue();
        }
        return node.isDouble() || node.isFloat() ? (Object) node.doubleValue() : node.decimalValue();
    }
}
