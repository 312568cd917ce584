package io.gregor.shell.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text table with named columns. Numbers are aligned right and text left. Owned by the thread that runs the command.
 */
public final class Table {
    /** The {@link Arguments} of a command that passes them to {@link #matching}. */
    public static final String FILTERS = "[FILTER...]: column=text, column~substring, or a substring of any column";

    private static final String GAP = "  ";
    private static final Pattern FILTER = Pattern.compile("([A-Za-z-]+)([=~])(.*)");

    private final String[] columns;
    private final List<Object[]> rows = new ArrayList<>();
    private List<String> alignedRight = List.of();

    /** A table with these column names and no rows. */
    public Table(String... columns) {
        this.columns = columns;
    }

    /** Aligns these columns right although they contain text, such as a unit. Returns this table. */
    public Table alignRight(String... names) {
        alignedRight = List.of(names);
        return this;
    }

    /** Adds a row with a cell for each column. */
    public void add(Object... cells) {
        if (cells.length != columns.length) {
            throw new IllegalArgumentException("cells=" + cells.length + " must be columns=" + columns.length);
        }
        rows.add(cells);
    }

    /**
     * The rows that fit all filters: {@code column=text} is the whole cell, {@code column~text} a part of it, a text
     * alone a part of any cell; case does not matter.
     *
     * @throws IllegalArgumentException if a filter names a column that is not there
     */
    public Table matching(List<String> filters) {
        Table fitting = new Table(columns);
        fitting.alignedRight = alignedRight;
        rows.stream().filter(filter(filters)).forEach(fitting.rows::add);
        return fitting;
    }

    /** The test that {@link #matching} applies to the cells of each row. */
    public Predicate<Object[]> filter(List<String> filters) {
        return filters.stream().map(this::predicate).reduce(row -> true, Predicate::and);
    }

    private Predicate<Object[]> predicate(String filter) {
        Matcher parts = FILTER.matcher(filter);
        if (!parts.matches()) {
            return row -> Arrays.stream(row).anyMatch(cell -> contains(cell, filter));
        }
        int column = Arrays.asList(columns).indexOf(parts.group(1).toUpperCase(Locale.ROOT));
        if (column < 0) {
            throw new IllegalArgumentException("unknown column in filter=" + filter + ", there are "
                    + String.join(", ", columns).toLowerCase(Locale.ROOT));
        }
        String text = parts.group(3);
        return parts.group(2).equals("=")
                ? row -> row[column].toString().equalsIgnoreCase(text)
                : row -> contains(row[column], text);
    }

    private static boolean contains(Object cell, String part) {
        return cell.toString().toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    /** Draws the table; without rows it is the column names and {@code (none)}. */
    public String draw() {
        StringBuilder out = new StringBuilder();
        int[] widths = widths();
        boolean[] isRight = new boolean[columns.length];
        for (int i = 0; i < columns.length; i++) {
            isRight[i] = alignedRight.contains(columns[i]) || isNumeric(i);
        }
        line(out, columns, widths, isRight);
        for (Object[] row : rows) {
            out.append('\n');
            line(out, row, widths, isRight);
        }
        if (rows.isEmpty()) {
            out.append("\n(none)");
        }
        return out.toString();
    }

    private int[] widths() {
        int[] widths = new int[columns.length];
        for (int i = 0; i < columns.length; i++) {
            widths[i] = columns[i].length();
            for (Object[] row : rows) {
                widths[i] = Math.max(widths[i], row[i].toString().length());
            }
        }
        return widths;
    }

    private void line(StringBuilder out, Object[] cells, int[] widths, boolean[] isRight) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            String text = cells[i].toString();
            String padding = " ".repeat(widths[i] - text.length());
            line.append(i == 0 ? "" : GAP);
            line.append(isRight[i] ? padding + text : text + padding);
        }
        out.append(line.toString().stripTrailing());
    }

    private boolean isNumeric(int column) {
        return !rows.isEmpty() && rows.stream().allMatch(row -> row[column] instanceof Number);
    }
}
