package io.gregor.benchmarks.cluster;

import java.util.Arrays;
import java.util.Locale;

/** Computes and formats the figures of a table. Immutable. */
public final class Report {
    private Report() {}

    public static String median(double[] values) {
        return values.length == 0 ? "" : figure(quantile(values, 0.5));
    }

    public static double quantile(double[] values, double fraction) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        double rank = fraction * (sorted.length - 1);
        double below = sorted[(int) rank];
        return below + (sorted[(int) Math.ceil(rank)] - below) * (rank - Math.floor(rank));
    }

    public static String figure(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }

    public static String count(int count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    public static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
