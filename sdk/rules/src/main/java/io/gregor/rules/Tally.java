package io.gregor.rules;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;

/**
 * Counts on one node by subject, principal and client id. Most plugins take theirs from a {@link ClusterTally}.
 *
 * <p>Clients choose their ids, so the rows are bounded: beyond 2,000, further clients share one row for each subject. A
 * row is forgotten after a day without growth, or after a minute while the tally is full. Shared: any thread adds, and
 * one thread ticks.
 *
 * @param <C> the enum whose constants are the columns
 */
public final class Tally<C extends Enum<C>> {
    /** The principal and the client id of the row that further clients share. */
    public static final String OTHERS = "(others)";

    static final int MAX_ROWS = 2_000;
    private static final int MAX_CHARS = 200;
    private static final int MAX_TOPIC_CHARS = 249;
    private static final long CROWDED_IDLE_MS = 60_000;
    private static final long IDLE_MS = 24 * 3_600_000;
    private static final double RATE_WINDOW_MS = 10_000;

    private final Class<C> type;
    private final List<C> columns;
    private final LongSupplier clockMs;
    private final Map<Who, Counts<C>> rows = new ConcurrentHashMap<>();
    private long tickedMs;

    /**
     * Whom a row counts. Immutable.
     *
     * @param subject a topic or a rule, or whatever else operators make and clients cannot
     * @param principal as {@link Names#principal} gives it
     * @param clientId cut to 200 characters, like the principal
     */
    public record Who(String subject, String principal, String clientId) {}

    /**
     * A snapshot of a row. Immutable.
     *
     * @param <C> the enum of the columns
     * @param who whom it counts
     * @param counts the totals, in the order of the columns
     * @param perSecond their growth, averaged over about ten seconds
     * @param example the last example; empty if there is none
     * @param exampleTopic the topic of that example; empty if it has none
     * @param exampleAtMs the time of that example; 0 if there is none
     */
    public record Row<C extends Enum<C>>(
            Who who,
            Map<C, Long> counts,
            Map<C, Long> perSecond,
            String example,
            String exampleTopic,
            long exampleAtMs) {
        /** Copies the maps. */
        public Row {
            counts = Collections.unmodifiableMap(new TreeMap<>(counts));
            perSecond = Collections.unmodifiableMap(new TreeMap<>(perSecond));
        }

        /** The total of a column. */
        public long count(C column) {
            return counts.getOrDefault(column, 0L);
        }

        /** The recent growth of a column. */
        public long perSecond(C column) {
            return perSecond.getOrDefault(column, 0L);
        }

        Row<C> plus(Row<C> other) {
            Row<C> later = other.exampleAtMs > exampleAtMs ? other : this;
            return new Row<>(
                    who,
                    sum(counts, other.counts),
                    sum(perSecond, other.perSecond),
                    later.example,
                    later.exampleTopic,
                    later.exampleAtMs);
        }

        private Map<C, Long> sum(Map<C, Long> some, Map<C, Long> more) {
            Map<C, Long> sum = new TreeMap<>(some);
            more.forEach((column, amount) -> sum.merge(column, amount, Long::sum));
            return sum;
        }
    }

    private record Example(String topic, String text, long atMs) {}

    /**
     * Makes an empty tally. Its owner calls {@link #tick} every few seconds.
     *
     * @param columns an enum with at least one constant
     * @param clockMs the time since the epoch
     */
    public Tally(Class<C> columns, LongSupplier clockMs) {
        this.type = columns;
        this.columns = List.of(columns.getEnumConstants());
        if (this.columns.isEmpty()) {
            throw new IllegalArgumentException("columns=" + columns.getName() + " must have a constant");
        }
        this.clockMs = clockMs;
        this.tickedMs = clockMs.getAsLong();
    }

    /** The row of a client, which is made if it is missing. See {@link Who} for the arguments. */
    public Counts<C> of(String subject, String principal, String clientId) {
        Who who = new Who(subject, cut(principal, MAX_CHARS), cut(clientId, MAX_CHARS));
        Counts<C> known = rows.get(who);
        return known != null
                ? known
                : rows.computeIfAbsent(
                        rows.size() < MAX_ROWS ? who : new Who(subject, OTHERS, OTHERS), first -> new Counts<>(this));
    }

    private static String cut(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }

    private Map<C, Long> byColumn(IntToLongFunction valueAt) {
        Map<C, Long> values = new EnumMap<>(type);
        for (int i = 0; i < columns.size(); i++) {
            values.put(columns.get(i), valueAt.applyAsLong(i));
        }
        return values;
    }

    /** Measures the rates, and forgets idle rows. */
    public void tick() {
        long nowMs = clockMs.getAsLong();
        long passedMs = Math.max(1, nowMs - tickedMs);
        long limitMs = rows.size() < MAX_ROWS ? IDLE_MS : CROWDED_IDLE_MS;
        tickedMs = nowMs;
        rows.values().removeIf(counts -> counts.tick(passedMs) > limitMs);
    }

    /** A snapshot of all rows, in no order. */
    public List<Row<C>> rows() {
        return rows.entrySet().stream()
                .map(row -> row.getValue().row(row.getKey()))
                .toList();
    }

    /**
     * One row. Look it up for each use, because it may be forgotten. Shared: any thread.
     *
     * @param <C> the enum of the columns
     */
    public static final class Counts<C extends Enum<C>> {
        private final Tally<C> tally;
        private final AtomicLongArray counts;
        private final long[] ticked;
        private final double[] rates;
        private volatile List<Long> perSecond;
        private volatile Example example = new Example("", "", 0);
        private long idleMs;

        private Counts(Tally<C> tally) {
            this.tally = tally;
            int columns = tally.columns.size();
            counts = new AtomicLongArray(columns);
            ticked = new long[columns];
            rates = new double[columns];
            perSecond = Collections.nCopies(columns, 0L);
        }

        /** Adds to a column. */
        @SuppressWarnings("EnumOrdinal")
        public void add(C column, long amount) {
            if (amount != 0) {
                counts.addAndGet(column.ordinal(), amount);
            }
        }

        /**
         * Replaces the row's example, of which 200 characters are kept. It must quote nothing of a record, since other
         * rights guard it than the record's.
         */
        public void example(String text) {
            example("", text);
        }

        /** Like {@link #example(String)}, for an example that concerns a topic. */
        public void example(String topic, String text) {
            example = new Example(cut(topic, MAX_TOPIC_CHARS), cut(text, MAX_CHARS), tally.clockMs.getAsLong());
        }

        private long tick(long passedMs) {
            idleMs += passedMs;
            for (int i = 0; i < ticked.length; i++) {
                long grown = counts.get(i) - ticked[i];
                double weight = ticked[i] == 0 ? 1 : 1 - Math.exp(-passedMs / RATE_WINDOW_MS);
                rates[i] += weight * (grown * 1e3 / passedMs - rates[i]);
                ticked[i] += grown;
                idleMs = grown > 0 ? 0 : idleMs;
            }
            perSecond = Arrays.stream(rates).mapToObj(Math::round).toList();
            return idleMs;
        }

        private Row<C> row(Who who) {
            Example last = example;
            List<Long> growth = perSecond;
            return new Row<>(
                    who,
                    tally.byColumn(counts::get),
                    tally.byColumn(growth::get),
                    last.text(),
                    last.topic(),
                    last.atMs());
        }
    }
}
