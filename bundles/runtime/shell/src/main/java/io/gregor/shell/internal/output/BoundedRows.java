package io.gregor.shell.internal.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Takes any number of rows, and keeps the first of those that are wanted, in their final order, as far as they fit.
 * Owned by the thread that runs the command.
 */
final class BoundedRows {
    private final Predicate<Row> isWanted;
    private final Consumer<List<Row>> sort;
    private final long maxBytes;
    private final List<Row> rows = new ArrayList<>();
    private long bytes;
    private long leftOut;

    /** It only falls, so that no later row is kept behind one that was left out. */
    private int maxRows = Integer.MAX_VALUE;

    BoundedRows(Predicate<Row> isWanted, Consumer<List<Row>> sort, long maxBytes) {
        this.isWanted = isWanted;
        this.sort = sort;
        this.maxBytes = maxBytes;
    }

    void add(Row row) {
        if (isWanted.test(row)) {
            rows.add(row);
            bytes += row.bytes();
            if (bytes - maxBytes > maxBytes / 4) {
                trim();
            }
        }
    }

    /** The rows that are kept. */
    List<Row> kept() {
        trim();
        return rows;
    }

    /** How many wanted rows {@link #kept} has left out. */
    long leftOut() {
        return leftOut;
    }

    private void trim() {
        sort.accept(rows);
        int count = 0;
        bytes = 0;
        while (count < Math.min(rows.size(), maxRows) && bytes + rows.get(count).bytes() <= maxBytes) {
            bytes += rows.get(count++).bytes();
        }
        if (count < rows.size()) {
            maxRows = count;
            leftOut += rows.size() - count;
            rows.subList(count, rows.size()).clear();
        }
    }
}
