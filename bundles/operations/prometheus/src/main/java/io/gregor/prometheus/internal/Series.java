package io.gregor.prometheus.internal;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One metric under one name, with its labels already encoded. Immutable. A source that returns null has no line. */
abstract class Series {
    /** The quantiles of a summary, spelled as the JMX exporter's rules spell them. */
    static final List<String> QUANTILES = List.of("0.50", "0.75", "0.95", "0.98", "0.99", "0.999");

    final String family;
    final Type type;
    final byte[] lineStart;
    final Supplier<? extends @Nullable Object> source;

    private Series(Name name, Type type, Supplier<? extends @Nullable Object> source) {
        // A family has a series for each partition, and needs its name once.
        this.family = name.family().intern();
        this.type = type;
        this.lineStart = name.lineStart();
        this.source = source;
    }

    /** Writes the lines for a value of the source. */
    abstract void write(Text text, @Nullable Object value);

    /** A series of numbers or booleans. */
    static Series number(Name name, Type type, Supplier<? extends @Nullable Object> source) {
        return new Series(name, type, source) {
            @Override
            void write(Text text, @Nullable Object value) {
                if (value instanceof Number number) {
                    text.sample(lineStart, number.doubleValue());
                } else if (value instanceof Boolean isSet) {
                    text.sample(lineStart, isSet ? 1 : 0);
                }
            }
        };
    }

    /** A series with the value 1, which has the source's text in a label. */
    static Series text(Name name, String label, Supplier<? extends @Nullable Object> source) {
        return new Series(name, Type.GAUGE, source) {
            @Override
            void write(Text text, @Nullable Object value) {
                if (value instanceof String string) {
                    text.sample(name.with(label, string).lineStart(), 1);
                }
            }
        };
    }

    /** A summary, whose source returns the {@link #QUANTILES}, then the count, then the sum. */
    static Series summary(Name name, Supplier<double @Nullable []> source) {
        byte[][] lines = new byte[QUANTILES.size() + 2][];
        for (int i = 0; i < QUANTILES.size(); i++) {
            lines[i] = name.with("quantile", QUANTILES.get(i)).lineStart();
        }
        lines[lines.length - 2] = name.suffixed("_count").lineStart();
        lines[lines.length - 1] = name.suffixed("_sum").lineStart();
        return new Series(name, Type.SUMMARY, source) {
            @Override
            void write(Text text, @Nullable Object value) {
                if (value instanceof double[] values) {
                    for (int i = 0; i < lines.length; i++) {
                        text.sample(lines[i], values[i]);
                    }
                }
            }
        };
    }
}
