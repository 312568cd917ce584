package io.gregor.itest.faults.report;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Immutable. A piece of the page. Text enters it only through {@link #of}, which escapes it. */
record Html(String markup) {
    static final Html EMPTY = new Html("");

    /** Fills a format string. Every value is escaped, except numbers and other pieces. */
    static Html of(String format, Object... values) {
        return new Html(String.format(
                Locale.ROOT, format, Arrays.stream(values).map(Html::escaped).toArray()));
    }

    static Html join(Stream<Html> pieces) {
        return new Html(pieces.map(Html::markup).collect(Collectors.joining("\n")));
    }

    private static Object escaped(Object value) {
        if (value instanceof Html piece) {
            return piece.markup;
        }
        if (value instanceof Number) {
            return value;
        }
        return String.valueOf(value)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
