package io.gregor.itest.longrun.change;

import io.gregor.itest.longrun.ClientReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Immutable. What a change did to the clients.
 *
 * @param reports empty if the change was not made
 */
record Outcome(List<ClientReport> reports, List<String> remarks) {
    /** A Markdown cell: the pause of each library, the counts that are not 0, and the remarks. */
    String cell() {
        List<String> parts = new ArrayList<>();
        if (!reports.isEmpty()) {
            parts.add(each(report -> (int) report.longestPause().toMillis()) + " ms");
        }
        count("dropped", report -> report.dropped().size()).ifPresent(parts::add);
        count("errors", report -> report.errors().size()).ifPresent(parts::add);
        count("lost", ClientReport::lost).ifPresent(parts::add);
        parts.addAll(remarks);
        return String.join("; ", parts).replaceAll("[\\s|]+", " ");
    }

    private Optional<String> count(String name, Function<ClientReport, Integer> figure) {
        return reports.stream().map(figure).allMatch(count -> count == 0)
                ? Optional.empty()
                : Optional.of(name + " " + each(figure));
    }

    private String each(Function<ClientReport, Integer> figure) {
        return reports.stream()
                .map(report -> String.format(Locale.ROOT, "%,d", figure.apply(report)))
                .collect(Collectors.joining(" / "));
    }
}
