package io.gregor.transforms;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.TypedRecord;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Whether the key, a header or a field equals a text, or differs from it. What is missing differs. Immutable. */
record Comparison(FieldPath place, boolean ifEqual, String text) {
    private static final Pattern OF_FIRST_VERSION =
            Pattern.compile("(key|(?:headers|value)\\.[^!= ]++) *+(!=|==?) *+([^'\"]*+)");

    /** Leaves to CEL what has an operator or a call on the left, or a field or a further condition on the right. */
    private static final Pattern PLAIN = Pattern.compile(
            "(key|(?:key|headers|value)\\.[^!=<>()\\[|&+%/ ]++) *+(!=|==?+) *+"
                    + "(?!null$|(?:key|value|headers)[.\\[]|(?:timestamp|duration|decimal|size|int|double|string)\\(|.*(?:\\|\\||&&))([^'\"]*+)");

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}+(\\.\\d{1,40}+)?");

    /** As release 0.2 has read it. Throws an IllegalArgumentException for the user. */
    static Comparison ofFirstVersion(String condition) {
        return parse(OF_FIRST_VERSION, condition)
                .orElseThrow(() -> new IllegalArgumentException("condition=" + condition
                        + " must be like value.level=secret, key=7 or headers.tenant!={user}, without inner quotes"));
    }

    static Optional<Comparison> parse(String condition) {
        return parse(PLAIN, condition);
    }

    private static Optional<Comparison> parse(Pattern form, String condition) {
        Matcher parts = form.matcher(condition.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> names = List.of(parts.group(1).split("\\.", -1));
        FieldPath place =
                new FieldPath(Part.valueOf(names.get(0).toUpperCase(Locale.ROOT)), names.subList(1, names.size()));
        return Optional.of(new Comparison(place, !parts.group(2).equals("!="), parts.group(3)));
    }

    /** A list has what any of its items has. */
    boolean holds(FilteredRecord record, TypedRecord typed, KafkaPrincipal reader) {
        String wanted = text.replace("{user}", reader.getName());
        boolean isEqual = place.part() == Part.HEADERS
                ? record.header(String.join(".", place.names())).equals(Optional.of(wanted))
                : contains(typed.values(place), wanted);
        return isEqual == ifEqual;
    }

    private static boolean contains(List<Object> values, String wanted) {
        for (Object value : values) {
            if (equals(value, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean equals(Object value, String wanted) {
        if (value.toString().equals(wanted)) {
            return true;
        }
        return value instanceof Number number
                && Double.isFinite(number.doubleValue())
                && NUMBER.matcher(wanted).matches()
                && new BigDecimal(value.toString()).compareTo(new BigDecimal(wanted)) == 0;
    }
}
