package io.gregor.shell.internal.output;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A value whose text differs from what programs get and from what is sorted. Immutable.
 *
 * @param value the raw value; null if it is missing
 */
public record Cell(String text, @Nullable Object value) {
    /** There is no such value. */
    public static final Cell NONE = new Cell("-", null);

    /** There is a value, but this node does not know it. */
    public static final Cell UNKNOWN = new Cell("?", null);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    /** Returns a cell as it is, and any other value as a cell with its own text. */
    public static Cell of(@Nullable Object value) {
        if (value instanceof Cell cell) {
            return cell;
        }
        return value == null ? NONE : new Cell(value.toString(), value);
    }

    /** A text that is missing if it is empty. */
    public static Cell orNone(String text) {
        return text.isEmpty() ? NONE : of(text);
    }

    /** As {@link #orNone}, but a missing text leaves the cell blank. */
    public static Cell orBlank(String text) {
        return new Cell(text, text.isEmpty() ? null : text);
    }

    /** Values with commas between them. */
    public static Cell list(List<?> values) {
        String text = values.stream().map(String::valueOf).collect(Collectors.joining(","));
        return new Cell(values.isEmpty() ? NONE.text : text, values);
    }

    /** A duration in its two largest units. */
    public static Cell duration(long ms) {
        return new Cell(DurationText.text(ms), ms);
    }

    /** A time since the epoch, shown in the node's time zone. */
    public static Cell time(long ms) {
        return new Cell(TIME.format(Instant.ofEpochMilli(ms)), ms);
    }

    @Override
    public String toString() {
        return text;
    }
}
