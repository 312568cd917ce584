package io.gregor.itest.faults.report;

import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline.Finding;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Immutable. The time line: the events over what the clients saw, with a mark at each finding. */
record Chart(Result result, TimeAxis axis) {
    Html html() {
        EventRows events = new EventRows(result, axis);
        List<Row> rows = Stream.concat(events.rows(), new ClientRows(result.seconds(), axis).rows())
                .toList();
        return Html.of(
                """
                <section class='card' style='--zoom:%.3f'>
                <div class='heading'><h2>Time line</h2>
                <span><i class='fault'></i>fault</span><span><i class='change'></i>change</span>
                <span><i class='note'></i>note</span>%s</div>
                <div class='chart'><div class='labels'>%s</div>
                <div class='scroll'><div id='plots' data-ms='%d' data-seconds='%s'>
                %s<div class='whole'>%s</div><div class='zoomed'>%s</div>
                %s%s<div id='cursor' hidden></div></div></div></div>
                <p id='readout'>Point at a second or a bar for its details. A write counts when it is acknowledged, so a gap means that none was.</p>
                </section>""",
                axis.zoom(),
                axis.zoom() < 1.5
                        ? Html.EMPTY
                        : Html.of("<label><input type='checkbox' id='zoom'> zoom in (or click the chart)</label>"),
                column(rows, Row::label),
                axis.lengthMs(),
                seconds(),
                events.shades(),
                axis.ticks(1),
                axis.ticks(axis.zoom()),
                column(rows, Row::plot),
                Html.join(IntStream.range(0, result.findings().size()).mapToObj(this::mark)));
    }

    private static Html column(List<Row> rows, Function<Row, Html> half) {
        return Html.join(
                rows.stream().map(row -> Html.of("<div class='row %s'>%s</div>", row.style(), half.apply(row))));
    }

    /** Prints as JSON, for the script. */
    private List<List<Long>> seconds() {
        return result.seconds().stream()
                .map(one -> List.of(
                        one.atMs() - axis.beginMs(),
                        one.acknowledged(),
                        one.read(),
                        one.errors(),
                        one.medianMs(),
                        one.p99Ms(),
                        one.maxMs()))
                .toList();
    }

    private Html mark(int index) {
        Finding finding = result.findings().get(index);
        return Html.of(
                "<a class='mark' href='#finding-%d' style='left:min(%.4f%%,100%% - 6px)' title='%s finding: %s'></a>",
                index, axis.percent(finding.atMs()), axis.clock(finding.atMs()), finding.check());
    }
}
