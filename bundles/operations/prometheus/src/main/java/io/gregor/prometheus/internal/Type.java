package io.gregor.prometheus.internal;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The type of a family. Immutable. */
enum Type {
    /** Its name ends with {@link #TOTAL}. */
    COUNTER,
    GAUGE,
    SUMMARY,
    /** A counter whose name does not end with {@link #TOTAL}, which OpenMetrics forbids. */
    UNTYPED;

    static final String TOTAL = "_total";

    /** The line that starts a family. */
    byte[] line(String family, boolean isOpenMetrics) {
        String name = isOpenMetrics && this == COUNTER ? family.substring(0, family.length() - TOTAL.length()) : family;
        String type = isOpenMetrics && this == UNTYPED ? "unknown" : name().toLowerCase(Locale.ROOT);
        return ("# TYPE " + name + ' ' + type + '\n').getBytes(StandardCharsets.UTF_8);
    }
}
