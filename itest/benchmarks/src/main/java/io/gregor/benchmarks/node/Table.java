package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Target;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The figures of a load. The figures of two targets in the same run are a pair. Owned by the main thread. */
final class Table {
    private static final int MAX_REASON_LENGTH = 200;

    private final boolean hasBaseline;
    private final Map<String, CaseRows> cases = new LinkedHashMap<>();

    private record CaseRows(Map<String, Row> byMetric, Map<Target, String> failures) {}

    private record Value(Target target, int run, double amount) {}

    private record Row(Goal goal, List<Value> values) {
        Stream<Value> of(Target target) {
            return values.stream().filter(value -> value.target() == target);
        }

        double[] amounts(Target target) {
            return of(target).mapToDouble(Value::amount).toArray();
        }

        /** Gregor divided by the other target, for each run in which both have a figure. */
        double[] ratios(Target other) {
            return of(Target.GREGOR)
                    .flatMapToDouble(gregor -> of(other)
                            .filter(partner -> partner.run() == gregor.run() && partner.amount() > 0)
                            .mapToDouble(partner -> gregor.amount() / partner.amount()))
                    .toArray();
        }
    }

    Table(List<String> caseNames, boolean hasBaseline) {
        this.hasBaseline = hasBaseline;
        caseNames.forEach(name -> cases.put(name, new CaseRows(new LinkedHashMap<>(), new EnumMap<>(Target.class))));
    }

    void add(String name, Target target, int run, Sample.Figure figure) {
        cases.get(name)
                .byMetric()
                .computeIfAbsent(figure.metric(), metric -> new Row(figure.goal(), new ArrayList<>()))
                .values()
                .add(new Value(target, run, figure.amount()));
    }

    void fail(String name, Target target, String reason) {
        String cell = reason.replaceAll("[\\s|]+", " ");
        cases.get(name).failures().put(target, cell.substring(0, Math.min(cell.length(), MAX_REASON_LENGTH)));
    }

    boolean hasFailed(String name, Target target) {
        return cases.get(name).failures().containsKey(target);
    }

    boolean isComplete() {
        return cases.values().stream().allMatch(rows -> rows.failures().isEmpty());
    }

    String markdown() {
        StringBuilder text = new StringBuilder()
                .append(line(
                        List.of("case", "metric", "Gregor", "Kafka", "ratio", "min to max", "goal"),
                        "baseline",
                        "ratio to it",
                        "min to max"))
                .append(line(List.of("---", "---", "---:", "---:", "---:", "---", "---"), "---:", "---:", "---"));
        cases.forEach((name, rows) -> {
            rows.byMetric().forEach((metric, row) -> text.append(compare(name, metric, row)));
            rows.failures()
                    .forEach((target, reason) -> text.append(line(
                            List.of(name, "**" + target + " failed:** " + reason, "", "", "", "", ""), "", "", "")));
        });
        return text.toString();
    }

    private String compare(String name, String metric, Row row) {
        double[] gregor = row.amounts(Target.GREGOR);
        double[] toKafka = row.ratios(Target.KAFKA);
        double[] toBaseline = row.ratios(Target.BASELINE);
        boolean isOfFigure = row.goal().isOfFigure();
        return line(
                List.of(
                        name,
                        metric,
                        Report.median(gregor),
                        Report.median(row.amounts(Target.KAFKA)),
                        Report.median(toKafka),
                        isOfFigure ? spread("Gregor ", gregor) : spread("", toKafka),
                        row.goal().verdict(isOfFigure ? gregor : toKafka)),
                Report.median(row.amounts(Target.BASELINE)),
                Report.median(toBaseline),
                spread("", toBaseline));
    }

    private static String spread(String prefix, double[] values) {
        return values.length < 2
                ? ""
                : prefix + Report.figure(Report.quantile(values, 0)) + " to "
                        + Report.figure(Report.quantile(values, 1));
    }

    private String line(List<String> cells, String... ofBaseline) {
        return Report.line(Stream.concat(cells.stream(), hasBaseline ? Stream.of(ofBaseline) : Stream.empty())
                .toArray(String[]::new));
    }
}
