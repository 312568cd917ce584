package io.gregor.schemas.format;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The shape of one record that has no schema. Immutable. */
public record SampleShape(JsonNode value) implements Shape {
    @Override
    public Kind kind() {
        return switch (value.getNodeType()) {
            case OBJECT -> Kind.RECORD;
            case ARRAY -> Kind.UNION;
            case STRING -> Kind.TEXT;
            case NUMBER -> Kind.NUMBER;
            case BOOLEAN -> Kind.BOOLEAN;
            default -> Kind.NULL;
        };
    }

    @Override
    public Map<String, Shape> fields() {
        Map<String, Shape> fields = new LinkedHashMap<>();
        value.forEachEntry((name, field) -> fields.put(name, new SampleShape(field)));
        return fields;
    }

    @Override
    public @Nullable Shape field(String name) {
        return value.has(name) ? new SampleShape(value.get(name)) : null;
    }

    /** An array is a union of lists, one for each of its items. */
    @Override
    public List<? extends Shape> parts() {
        if (!value.isArray()) {
            return List.of();
        }
        return value.isEmpty()
                ? List.of(new ListOf(UNKNOWN))
                : value.valueStream()
                        .map(item -> new ListOf(new SampleShape(item)))
                        .toList();
    }
}
