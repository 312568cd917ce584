package io.gregor.api.shell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A table that a command returns: an array of objects in JSON. Owned by the thread that fills it.
 *
 * <p>A cell is null, a text, a number, a boolean, a collection of these, a {@code Duration} or an {@code Instant}; the
 * last two are milliseconds in JSON. Anything else is shown as its {@code toString()}. Control characters are escaped.
 *
 * <p>A user of the console gets only the rows whose cells in the columns {@code TOPIC} and {@code GROUP} they may
 * describe. The command itself must leave out whatever else they may not see, also in notes.
 */
public final class Rows {
    private final List<String> columns;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * Creates a table without rows.
     *
     * @param columns each is a heading such as {@code LAST-RULE}, which is {@code lastRule} in JSON, or both, such as
     *     {@code AGE=ageMs}
     * @throws IllegalArgumentException if one has another form, or comes twice
     */
    public Rows(String... columns) {
        this.columns = List.of(columns);
        Set<String> names = new HashSet<>();
        for (String column : columns) {
            if (!column.matches("[A-Z][A-Z0-9]*+(?:-[A-Z0-9]++)*+(=[a-z]\\w*+)?") || !names.add(name(column))) {
                throw new IllegalArgumentException(
                        "column=" + column + " must come once, and be in capitals, such as LAST-RULE or AGE=ageMs");
            }
        }
    }

    private static String name(String column) {
        return column.contains("=")
                ? column.substring(column.indexOf('=') + 1)
                : Pattern.compile("-(.)")
                        .matcher(column.toLowerCase(Locale.ROOT))
                        .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    /**
     * Adds a row, and returns this table.
     *
     * @throws IllegalArgumentException unless there is one cell for each column
     */
    public Rows add(@Nullable Object... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException("cells=" + cells.length + " must be one for each of columns=" + columns);
        }
        List<@Nullable Object> row = new ArrayList<>(Arrays.asList(cells));
        rows.add(row);
        return this;
    }

    /** Adds a line below the table, and returns this table. With {@code -o json}, it goes to the errors. */
    public Rows note(String line) {
        notes.add(line);
        return this;
    }

    /** The columns as they were given. */
    public List<String> columns() {
        return columns;
    }

    /** The names of the columns in JSON. */
    public List<String> names() {
        return columns.stream().map(Rows::name).toList();
    }

    /** The cells of each row. */
    public List<List<@Nullable Object>> cells() {
        return Collections.unmodifiableList(rows);
    }

    /** The lines below the table. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
