package io.gregor.transforms;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces fields of a value. A path such as {@code card.number} leads through arrays, and also finds a name with a dot. A
 * text on its way is replaced too, since it could be JSON with that field. Immutable.
 */
record Mask(List<String> paths, String replacement) implements Action {
    Mask {
        for (String path : paths) {
            if (!path.matches("[^.,$*\\[]++(\\.[^.,*\\[]++)*+")) {
                throw new IllegalArgumentException(
                        "field=" + path + " must be one path such as card.number, which also leads through arrays");
            }
        }
    }

    @Override
    public Effect on(FilteredRecord record, FilteredRecords records) {
        Payload value = Payload.parse(record.value());
        Object masked = mask(value.content(), paths);
        return Objects.equals(masked, value.content())
                ? NONE
                : new Effect(false, () -> record.replaceValue(value.encode(masked)));
    }

    private @Nullable Object mask(@Nullable Object value, List<String> below) {
        if (value == null || below.isEmpty()) {
            return value;
        }
        if (value instanceof List<?> items) {
            return items.stream().map(item -> mask(item, below)).toList();
        }
        if (!(value instanceof Map<?, ?> fields)) {
            return replacement;
        }
        Map<Object, @Nullable Object> masked = new LinkedHashMap<>();
        fields.forEach((name, field) -> masked.put(
                name, below.contains(String.valueOf(name)) ? replacement : mask(field, within(name + ".", below))));
        return masked;
    }

    private static List<String> within(String parent, List<String> paths) {
        return paths.stream()
                .filter(path -> path.startsWith(parent))
                .map(path -> path.substring(parent.length()))
                .toList();
    }
}
