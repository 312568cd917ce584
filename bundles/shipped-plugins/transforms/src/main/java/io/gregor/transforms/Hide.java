package io.gregor.transforms;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Hides the records in which the key, a header or a field equals a text, or differs from it. What is missing differs. Immutable. */
record Hide(String place, boolean ifEqual, String text) implements Action {
    private static final Pattern CONDITION =
            Pattern.compile("(key|(?:headers|value)\\.[^!= ]++) *+(!=|==?) *+([^'\"]*+)");

    static Hide parse(String condition) {
        Matcher parts = CONDITION.matcher(condition.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("condition=" + condition
                    + " must be like value.level=secret, key=7 or headers.tenant!={user}, without inner quotes");
        }
        return new Hide(parts.group(1), !parts.group(2).equals("!="), parts.group(3));
    }

    @Override
    public Effect on(FilteredRecord record, FilteredRecords records) {
        String wanted = text.replace("{user}", records.context().principal().getName());
        List<String> path = List.of(place.split("\\.", -1));
        boolean isEqual =
                switch (path.get(0)) {
                    case "key" -> UTF_8.encode(wanted).equals(record.key());
                    case "headers" ->
                        record.header(place.substring(place.indexOf('.') + 1)).equals(Optional.of(wanted));
                    default -> has(Payload.parse(record.value()).content(), path.subList(1, path.size()), wanted);
                };
        return isEqual == ifEqual ? REMOVAL : NONE;
    }

    /** An array has what any of its items has. */
    private static boolean has(@Nullable Object value, List<String> path, String wanted) {
        if (value == null) {
            return false;
        }
        if (value instanceof List<?> items) {
            return items.stream().anyMatch(item -> has(item, path, wanted));
        }
        if (path.isEmpty()) {
            return value.toString().equals(wanted);
        }
        if (value instanceof Map<?, ?> fields) {
            return has(fields.get(path.get(0)), path.subList(1, path.size()), wanted);
        }
        throw new IllegalArgumentException("it has no object with field=" + path.get(0));
    }
}
