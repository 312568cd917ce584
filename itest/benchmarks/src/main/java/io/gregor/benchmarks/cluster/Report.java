package io.gregor.benchmarks.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The figures of a run. The n-th values of the two targets in a row are a pair. Shared: any thread. */
public final class Report {
    /** Tells how far the warm-up has come, and has no ratio. */
    static final String JIT_SHARE = "JIT compilers, % of CPU";

    private final Map<Row, List<Value>> rows = new LinkedHashMap<>();
    private final StringBuilder appendix = new StringBuilder();

    private record Row(String load, String metric) {}

    private record Value(Target target, double amount) {}

    synchronized void add(String load, String metric, Target target, double amount) {
        rows.computeIfAbsent(new Row(load, metric), row -> new ArrayList<>()).add(new Value(target, amount));
    }

    synchronized void append(String markdown) {
        appendix.append(markdown);
    }

    synchronized String markdown() {
        if (rows.isEmpty()) {
            return "";
        }
        StringBuilder text =
                new StringBuilder(line("load", "metric", "Gregor", "Kafka", "ratio", "quartiles of the ratio"));
        text.append("|---|---|---:|---:|---:|---|\n");
        rows.forEach((row, values) ->
                text.append(compare(row, amounts(values, Target.GREGOR), amounts(values, Target.KAFKA))));
        return text.append(appendix).toString();
    }

    private static String compare(Row row, double[] gregor, double[] kafka) {
        int pairs = row.metric().equals(JIT_SHARE) ? 0 : Math.min(gregor.length, kafka.length);
        double[] ratios = IntStream.range(0, pairs)
                .mapToDouble(pair -> gregor[pair] / kafka[pair])
                .toArray();
        return line(
                row.load(),
                row.metric(),
                median(gregor),
                median(kafka),
                pairs == 0 ? "" : ratio(ratios, 0.5),
                pairs < 2 ? "" : ratio(ratios, 0.25) + " to " + ratio(ratios, 0.75));
    }

    private static double[] amounts(List<Value> values, Target target) {
        return values.stream()
                .filter(value -> value.target() == target)
                .mapToDouble(Value::amount)
                .toArray();
    }

    public static String median(double[] values) {
        return values.length == 0 ? "" : figure(quantile(values, 0.5));
    }

    private static String ratio(double[] ratios, double fraction) {
        return String.format(Locale.ROOT, "%.2f", quantile(ratios, fraction));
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
