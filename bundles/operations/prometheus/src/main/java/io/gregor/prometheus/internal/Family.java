package io.gregor.prometheus.internal;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The series of one name. Owned by the thread that scrapes. */
final class Family {
    /** From this size a family is a part of its own, which is reused while its values stay. */
    private static final int OWN_PART_BYTES = 4096;

    private static final Logger LOGGER = LoggerFactory.getLogger(Family.class);
    private static final Comparator<Series> BY_LABELS = (one, other) -> Arrays.compare(one.lineStart, other.lineStart);

    private final String name;
    private final Type type;
    private final byte[] textHeader;
    private final byte[] openMetricsHeader;
    private final Set<Series> all = new LinkedHashSet<>();
    private boolean isSorted;
    private Series[] sorted = {};
    private Supplier<?>[] sources = {};
    private @Nullable Object[] values = {};
    private @Nullable Part last;
    private boolean wasOpenMetrics;

    Family(String name, Type type) {
        this.name = name;
        this.type = type;
        this.textHeader = type.line(name, false);
        this.openMetricsHeader = type.line(name, true);
    }

    void add(Series series) {
        all.add(series);
        isSorted = false;
    }

    void remove(Series series) {
        all.remove(series);
        isSorted = false;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    boolean isAmong(Set<String> names) {
        return names.contains(name)
                || (type == Type.SUMMARY && (names.contains(name + "_count") || names.contains(name + "_sum")));
    }

    /** Reads the series. Returns them as a part if they are many, and otherwise appends them to the text. */
    @Nullable
    Part write(Text text, boolean isOpenMetrics) {
        if (!isSorted) {
            sort();
        }
        if (!readValues() && last != null && isOpenMetrics == wasOpenMetrics) {
            return last;
        }
        int start = text.length();
        text.write(isOpenMetrics ? openMetricsHeader : textHeader);
        for (int i = 0; i < sorted.length; i++) {
            sorted[i].write(text, values[i]);
        }
        last = null;
        wasOpenMetrics = isOpenMetrics;
        if (text.length() - start >= OWN_PART_BYTES) {
            last = new Part(text.copy(start));
            text.truncate(start);
        }
        return last;
    }

    /** Of metrics whose names differ only in what Prometheus cannot spell, the first one is written. */
    private void sort() {
        Set<Series> distinct = new TreeSet<>(BY_LABELS);
        all.stream().filter(series -> series.type == type).forEach(distinct::add);
        sorted = distinct.toArray(new Series[0]);
        sources = distinct.stream().map(series -> series.source).toArray(Supplier<?>[]::new);
        values = new Object[sorted.length];
        last = null;
        isSorted = true;
    }

    /** Returns whether a value has changed. A scrape mostly waits for memory, and this loop touches the least of it. */
    private boolean readValues() {
        boolean hasChanged = false;
        for (int i = 0; i < sources.length; i++) {
            Object value = read(sources[i]);
            if (!Objects.deepEquals(value, values[i])) {
                values[i] = value;
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    private @Nullable Object read(Supplier<?> source) {
        try {
            Object value = source.get();
            boolean isBoxed = value instanceof Integer || value instanceof Long || value instanceof Double;
            // A gauge may return the same AtomicLong each time.
            return !isBoxed && value instanceof Number number ? (Object) number.doubleValue() : value;
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.debug("metric could not be read: name={}", name, fault);
            return null;
        }
    }
}
