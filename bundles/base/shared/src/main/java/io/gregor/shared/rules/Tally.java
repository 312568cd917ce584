package io.gregor.shared.rules;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Counts by subject, principal and client id. Clients choose their ids, so the rows are bounded: further clients share
 * one for each subject, and idle rows make room. Shared: any thread adds, and one thread ticks.
 */
public final class Tally {
    public static final String OTHERS = "(others)";
    static final int MAX_ROWS = 2_000;
    private static final int MAX_CHARS = 200;
    private static final long CROWDED_IDLE_MS = 60_000;
    private static final long IDLE_MS = 24 * 3_600_000;
    private static final double RATE_WINDOW_MS = 10_000;

    private final int columns;
    private final LongSupplier clockMs;
    private final Map<Who, Counts> rows = new ConcurrentHashMap<>();
    private long tickedMs;

    /** The subject is a topic or a rule, or whatever else operators make and clients cannot. */
    public record Who(String subject, String principal, String clientId) {}

    /** The counts of a row, with their recent growth, and its last example. Immutable. */
    public record Row(Who who, List<Long> counts, List<Long> perSecond, String example, long exampleAtMs) {
        Row plus(Row other) {
            Row later = other.exampleAtMs > exampleAtMs ? other : this;
            return new Row(
                    who, sum(counts, other.counts), sum(perSecond, other.perSecond), later.example, later.exampleAtMs);
        }

        private static List<Long> sum(List<Long> some, List<Long> more) {
            return IntStream.range(0, some.size())
                    .mapToObj(i -> some.get(i) + more.get(i))
                    .toList();
        }
    }

    public Tally(int columns, LongSupplier clockMs) {
        this.columns = columns;
        this.clockMs = clockMs;
        this.tickedMs = clockMs.getAsLong();
    }

    /** For a tally whose columns are the constants of an enum. Add new ones at its end. */
    @SuppressWarnings("EnumOrdinal")
    public static int column(Enum<?> constant) {
        return constant.ordinal();
    }

    int columns() {
        return columns;
    }

    public Counts of(String subject, String principal, String clientId) {
        Who who = new Who(subject, cut(principal), cut(clientId));
        Counts known = rows.get(who);
        return known != null
                ? known
                : rows.computeIfAbsent(
                        rows.size() < MAX_ROWS ? who : new Who(subject, OTHERS, OTHERS), first -> new Counts());
    }

    private static String cut(String text) {
        return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "…";
    }

    /** Measures the rates, and forgets idle rows. */
    public void tick() {
        long nowMs = clockMs.getAsLong();
        long passedMs = Math.max(1, nowMs - tickedMs);
        long limitMs = rows.size() < MAX_ROWS ? IDLE_MS : CROWDED_IDLE_MS;
        tickedMs = nowMs;
        rows.values().removeIf(counts -> counts.tick(passedMs) > limitMs);
    }

    public List<Row> rows() {
        return rows.entrySet().stream()
                .map(row -> row.getValue().row(row.getKey()))
                .toList();
    }

    /** One row. Look it up for each use, because it may be forgotten. */
    public final class Counts {
        private final AtomicLongArray counts = new AtomicLongArray(columns);
        private final long[] ticked = new long[columns];
        private final double[] rates = new double[columns];
        private volatile List<Long> perSecond = Collections.nCopies(columns, 0L);
        private volatile String example = "";
        private volatile long exampleAtMs;
        private long idleMs;

        public void add(int column, long amount) {
            if (amount != 0) {
                counts.addAndGet(column, amount);
            }
        }

        /** It must quote nothing of a record, since other rights guard it than the record's. */
        public void example(String text) {
            example = cut(text);
            exampleAtMs = clockMs.getAsLong();
        }

        private long tick(long passedMs) {
            idleMs += passedMs;
            for (int i = 0; i < columns; i++) {
                long grown = counts.get(i) - ticked[i];
                double weight = ticked[i] == 0 ? 1 : 1 - Math.exp(-passedMs / RATE_WINDOW_MS);
                rates[i] += weight * (grown * 1e3 / passedMs - rates[i]);
                ticked[i] += grown;
                idleMs = grown > 0 ? 0 : idleMs;
            }
            perSecond = Arrays.stream(rates).mapToObj(Math::round).toList();
            return idleMs;
        }

        private Row row(Who who) {
            return new Row(
                    who, IntStream.range(0, columns).mapToObj(counts::get).toList(), perSecond, example, exampleAtMs);
        }
    }
}
