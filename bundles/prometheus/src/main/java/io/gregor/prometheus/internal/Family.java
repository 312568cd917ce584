package io.gregor.prometheus.internal;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The series of one name. Owned by the thread that scrapes. */
final class Family {
    /** From this size a family is a part of its own, which is not compressed again while its values stay. */
    private static final int OWN_PART_BYTES = 4096;

    private static final Logger LOGGER = LoggerFactory.getLogger(Family.class);
    private static final Comparator<Series> BY_LABELS = (one, other) -> Arrays.compare(one.lineStart, other.lineStart);

    private final String name;
    private final Type type;
    private final byte[] textHeader;
    private final byte[] openMetricsHeader;
    private final Set<Series> all = new LinkedHashSet<>();
    private Series @Nullable [] sorted;
    private @Nullable Part last;

    Family(String name, Type type) {
        this.name = name;
        this.type = type;
        this.textHeader = type.line(name, false);
        this.openMetricsHeader = type.line(name, true);
    }

    void add(Series series) {
        all.add(series);
        sorted = null;
    }

    void remove(Series series) {
        all.remove(series);
        sorted = null;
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
        int start = text.length();
        text.write(isOpenMetrics ? openMetricsHeader : textHeader);
        for (Series series : sorted()) {
            try {
                series.writeTo(text);
            } catch (RuntimeException | LinkageError fault) {
                LOGGER.debug("metric could not be read: name={}", name, fault);
            }
        }
        if (text.length() - start < OWN_PART_BYTES) {
            last = null;
            return null;
        }
        if (last == null || !text.endsWith(start, last.text())) {
            last = new Part(text.copy(start));
        }
        text.truncate(start);
        return last;
    }

    /** Of metrics whose names differ only in what Prometheus cannot spell, the first one is written. */
    private Series[] sorted() {
        if (sorted == null) {
            Set<Series> distinct = new TreeSet<>(BY_LABELS);
            all.stream().filter(series -> series.type == type).forEach(distinct::add);
            sorted = distinct.toArray(new Series[0]);
        }
        return sorted;
    }
}
