package io.gregor.itest.faults.report;

import io.gregor.itest.faults.Workload.Second;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Immutable. Draws what the clients saw. Every second is drawn, so that no average hides a peak. */
record ClientRows(List<Second> seconds, TimeAxis axis) {
    private static final int HEIGHT = 200;

    Stream<Row> rows() {
        return Stream.of(latency(), count("acknowledged", Second::acknowledged), count("errors", Second::errors));
    }

    private Row latency() {
        int decades = (int) Math.ceil(Math.log10(Math.max(100, max(Second::maxMs))));
        LongToDoubleFunction scale = ms -> Math.log10(Math.max(1, ms)) / decades;
        List<Long> levels = IntStream.rangeClosed(1, decades)
                .mapToObj(decade -> (long) Math.pow(10, decade))
                .toList();
        return new Row(
                "latency",
                Html.of(
                        "<b>write latency</b><small><i class='slowest'></i>slowest<br><i class='median'></i>median</small>"
                                + "<div class='scale'>%s</div>",
                        Html.join(levels.stream().map(ms -> level(scale.applyAsDouble(ms), TimeAxis.duration(ms))))),
                plot(
                        "write latency",
                        Stream.concat(
                                levels.stream().map(ms -> rule(scale.applyAsDouble(ms))),
                                Stream.of(
                                        area("slowest", Second::maxMs, scale),
                                        area("median", Second::medianMs, scale)))));
    }

    private Row count(String name, ToLongFunction<Second> value) {
        long top = Math.max(1, max(value));
        return new Row(
                "count",
                Html.of(
                        "<b>%s</b><small>per second</small><div class='scale'>%s</div>",
                        name, level(1, Html.of("%,d", top))),
                plot(name, Stream.of(rule(1), area(name, value, count -> (double) count / top))));
    }

    private long max(ToLongFunction<Second> value) {
        return seconds.stream()
                .filter(second -> second.atMs() + 1000 > axis.beginMs())
                .mapToLong(value)
                .max()
                .orElse(0);
    }

    private static Html level(double share, Object label) {
        return Html.of("<span style='bottom:%.1f%%'>%s</span>", share * 100, label);
    }

    private Html rule(double share) {
        return Html.of("<path class='rule' d='M0 %.0fH%d'/>", HEIGHT * (1 - share), axis.lengthMs() / 1000 + 1);
    }

    private Html plot(String name, Stream<Html> paths) {
        return Html.of(
                "<svg role='img' aria-label='%s' viewBox='0 0 %.3f %d' preserveAspectRatio='none'>%s</svg>",
                name, axis.lengthMs() / 1000.0, HEIGHT, Html.join(paths));
    }

    /** One outline for each unbroken series of seconds that have a value. */
    private Html area(String style, ToLongFunction<Second> value, LongToDoubleFunction scale) {
        StringBuilder path = new StringBuilder("M0 " + HEIGHT);
        long nextMs = Long.MIN_VALUE;
        for (Second second : seconds) {
            if (value.applyAsLong(second) > 0) {
                if (second.atMs() != nextMs) {
                    path.append("V" + HEIGHT + "M" + (second.atMs() - axis.beginMs()) / 1000.0 + " " + HEIGHT);
                }
                long height = Math.max(4, Math.round(HEIGHT * scale.applyAsDouble(value.applyAsLong(second))));
                path.append("V" + (HEIGHT - height) + "h1");
                nextMs = second.atMs() + 1000;
            }
        }
        return Html.of("<path class='%s' d='%sV%d'/>", style, path, HEIGHT);
    }
}
