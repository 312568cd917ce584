package io.gregor.shell.internal.replica;

import io.gregor.internal.replication.LagCause;
import io.gregor.internal.replication.ReplicaStatus;
import io.gregor.shell.internal.DurationText;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Formats the values in the tables of this package. Immutable. */
final class Cells {
    static final String NONE = "-";
    static final String UNKNOWN = "?";

    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

    private Cells() {}

    static String name(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String ids(List<Integer> ids) {
        return ids.isEmpty() ? NONE : ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    static String number(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : UNKNOWN;
    }

    /** Decimal units, so that a throttle of 5000000 reads as 5.0 MB. */
    static String bytes(long bytes) {
        double value = (double) bytes;
        int unit = 0;
        while (value >= 999.5) {
            value /= 1000;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 || value >= 99.95 ? "%.0f %s" : "%.1f %s", value, UNITS.get(unit));
    }

    static String since(ReplicaStatus replica) {
        return replica.outOfSync()
                .map(out -> (out.isLonger() ? ">" : "") + DurationText.text(out.durationMs()))
                .orElse(NONE);
    }

    static String cause(ReplicaStatus replica) {
        return replica.outOfSync().map(out -> cause(out.cause())).orElse(NONE);
    }

    static String cause(LagCause cause) {
        return name(cause.kind()) + (cause.isObserved() ? "" : UNKNOWN);
    }
}
