package io.gregor.itest.faults.report;

import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline.Event;
import io.gregor.itest.faults.Timeline.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Immutable. Draws each event on the rows of the nodes that its detail names first, or else on the cluster's row. */
record EventRows(Result result, TimeAxis axis) {
    private static final int CLUSTER = 0;
    private static final Pattern NODES = Pattern.compile("\\b(?:node|broker)[ =](\\d{1,3}\\b(?:, node \\d{1,3}\\b)*)"
            + "|\\bnodes[ =]\\[?((?:\\d{1,3}\\b(?:, ?| and )?)+)");

    Stream<Row> rows() {
        Map<Integer, List<Html>> bars = new TreeMap<>();
        IntStream.rangeClosed(CLUSTER, result.nodes()).forEach(row -> bars.put(row, new ArrayList<>()));
        for (int index = 0; index < result.events().size(); index++) {
            Event event = result.events().get(index);
            for (int row : rowsOf(event.detail(), result.nodes())) {
                bars.computeIfAbsent(row, added -> new ArrayList<>()).add(bar(event, index));
            }
        }
        return bars.entrySet().stream()
                .map(row ->
                        new Row("lane", Html.of("<b>%s</b>", name(row.getKey())), Html.join(row.getValue().stream())));
    }

    /** All added brokers share the row after the last voter's, because a long run has dozens. */
    static List<Integer> rowsOf(String detail, int voters) {
        Matcher named = NODES.matcher(detail);
        if (detail.startsWith("all nodes") || !named.find()) {
            return List.of(CLUSTER);
        }
        String ids = named.group(1) != null ? named.group(1) : named.group(2);
        return Stream.of(ids.split("\\D+"))
                .map(id -> Math.min(Integer.parseInt(id), voters + 1))
                .distinct()
                .toList();
    }

    /** Shades the times of the faults behind all rows. */
    Html shades() {
        return Html.join(result.events().stream()
                .filter(event -> event.lane() == Lane.FAULT)
                .map(event -> Html.of("<div class='shade' style='%s'></div>", place(event))));
    }

    static String style(Lane lane) {
        return lane.name().toLowerCase(Locale.ROOT);
    }

    private String name(int row) {
        return row == CLUSTER ? "cluster" : row > result.nodes() ? "added brokers" : "node " + row;
    }

    private Html bar(Event event, int index) {
        return Html.of(
                "<a class='bar %s' href='#event-%d' style='%s' title='%s %s: %s'><span>%5$s</span></a>",
                style(event.lane()), index, place(event), axis.clock(event.beginMs()), event.name(), event.detail());
    }

    private Html place(Event event) {
        double left = axis.percent(event.beginMs());
        return Html.of("left:%.4f%%;width:%.4f%%", left, axis.percent(event.endMs()) - left);
    }
}
