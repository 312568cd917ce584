package io.gregor.itest.security.rights;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of {@code docs/apis.md} that show what a user without rights gets in the newest versions. Stateless. */
final class RightsTable {
    private static final String API_HEAD = "| key | API | versions | broker | controller | error without rights |";
    private static final String DIFFERENCES_HEAD = "| key | API | listener | Kafka | Gregor |";
    private static final Pattern ERROR = Pattern.compile("rrorCode=([A-Z_]+)");

    private RightsTable() {}

    /** Key, name and Gregor's errors for each API that Kafka serves. */
    static List<String> errorRows(List<Row> kafka, List<Row> gregor) {
        List<String> rows = new ArrayList<>();
        apiNames(kafka).forEach((key, name) -> rows.add(row(key.toString(), name, errorsOfBothListeners(gregor, key))));
        return rows;
    }

    /** One row for each API and listener where Gregor's errors differ from Kafka's. */
    static List<String> differenceRows(List<Row> kafka, List<Row> gregor) {
        List<String> rows = new ArrayList<>();
        apiNames(kafka).forEach((key, name) -> {
            for (String listener : List.of("broker", "controller")) {
                String theirs = errors(kafka, listener, key);
                String ours = errors(gregor, listener, key);
                if (!ours.equals(theirs)) {
                    rows.add(row(key.toString(), name, listener, theirs, ours.isEmpty() ? "not served" : ours));
                }
            }
        });
        return rows;
    }

    /** The page's API table, reduced to the columns of {@link #errorRows}. */
    static List<String> documentedErrorRows(String page) {
        return rowsBelow(API_HEAD, page).stream()
                .map(line -> line.split(" ?\\| ?", -1))
                .map(cells -> row(cells[1], cells[2], cells[6]))
                .toList();
    }

    static List<String> documentedDifferenceRows(String page) {
        return rowsBelow(DIFFERENCES_HEAD, page);
    }

    private static List<String> rowsBelow(String head, String page) {
        int start = page.indexOf(head);
        assertThat(start).as("the table %s in docs/apis.md", head).isPositive();
        return page.substring(start)
                .lines()
                .skip(2)
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static Map<Integer, String> apiNames(List<Row> rows) {
        Map<Integer, String> names = new TreeMap<>();
        rows.forEach(row -> names.put(row.key(), row.api()));
        return names;
    }

    private static String errorsOfBothListeners(List<Row> rows, int key) {
        String broker = errors(rows, "broker", key);
        String controller = errors(rows, "controller", key);
        if (broker.isEmpty() || broker.equals(controller)) {
            return controller;
        }
        return controller.isEmpty() ? broker : "broker: " + broker + "; controller: " + controller;
    }

    private static String errors(List<Row> rows, String listener, int key) {
        Map<String, Integer> newest = new LinkedHashMap<>();
        List<Row> those = rows.stream()
                .filter(row -> row.user().equals(Question.STRANGER))
                .filter(row -> row.listener().equals(listener) && row.key() == key)
                .toList();
        those.forEach(row -> newest.merge(row.question(), last(row), Math::max));
        Set<String> errors = new LinkedHashSet<>();
        those.stream()
                .filter(row -> last(row) == newest.get(row.question()))
                .sorted(Comparator.comparing(Row::about))
                .forEach(row -> errors.addAll(errors(row.response())));
        return String.join(", ", errors);
    }

    private static int last(Row row) {
        return Integer.parseInt(row.versions().substring(row.versions().indexOf('-') + 1));
    }

    private static Set<String> errors(String response) {
        Set<String> errors = new LinkedHashSet<>();
        Matcher matcher = ERROR.matcher(response);
        while (matcher.find()) {
            errors.add(matcher.group(1));
        }
        if (errors.isEmpty()) {
            errors.add(response.equals("-") ? "empty result" : response.contains("=") ? "no error" : response);
        }
        return errors;
    }
}
