package io.gregor.shell.internal.output;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A row of a {@link Table}. Owned by the thread that runs the command. */
public final class Row {
    private static final int ROW_BYTES = 200;
    private static final int CELL_BYTES = 130;

    /** The cell, and the copies of the text or JSON on their way to the user. */
    private static final int BYTES_PER_LETTER = 8;

    private final List<Cell> cells;
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    Row(List<Cell> cells) {
        this.cells = cells;
    }

    /** Adds a value that JSON has and the text has not, or replaces that of a column. */
    public Row with(String name, @Nullable Object value) {
        values.put(name, Cell.of(value).value());
        return this;
    }

    /** Returns the raw value with this name in JSON, or null. */
    public @Nullable Object value(String name) {
        return values.get(name);
    }

    String text(int column) {
        return cells.get(column).text();
    }

    /** About the heap that the row takes until it is printed. */
    long bytes() {
        long bytes = ROW_BYTES;
        for (Cell cell : cells) {
            bytes += CELL_BYTES + (long) BYTES_PER_LETTER * cell.text().length();
        }
        return bytes;
    }

    Map<String, @Nullable Object> values() {
        return values;
    }

    /** Orders by a raw value: numbers by size, the rest by their text. Missing values are last in both directions. */
    static Comparator<Row> by(String name, boolean isDescending) {
        Comparator<Object> order = Row::compare;
        Comparator<@Nullable Object> missingLast = Comparator.nullsLast(isDescending ? order.reversed() : order);
        return (one, other) -> missingLast.compare(one.values.get(name), other.values.get(name));
    }

    private static int compare(Object one, Object other) {
        if (one instanceof Number first && other instanceof Number second) {
            int rough = Double.compare(first.doubleValue(), second.doubleValue());
            return rough != 0 ? rough : Long.compare(first.longValue(), second.longValue());
        }
        return String.CASE_INSENSITIVE_ORDER.compare(one.toString(), other.toString());
    }
}
