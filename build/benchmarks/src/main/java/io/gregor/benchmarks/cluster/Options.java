package io.gregor.benchmarks.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The command line; {@code build/benchmarks/cluster --help} explains it. Immutable. */
final class Options {
    private static final Set<String> FLAGS = Set.of("--keep", "--stop", "--threads");
    private static final Set<String> PATHS = Set.of("--dir", "--dist", "--kafka-libs");
    private static final Map<String, List<String>> CHOICES =
            Map.of("--loads", List.of("failover", "small", "bulk", "idle"), "--targets", List.of("gregor", "kafka"));
    private static final Map<String, Range> NUMBERS = Map.of(
            "--pairs", new Range(10, 1, 1_000),
            "--window-ms", new Range(1_000, 10, 600_000),
            "--warmup-seconds", new Range(60, 0, 3_600),
            "--batch-kb", new Range(128, 1, 1_000),
            "--kills", new Range(4, 1, 1_000),
            "--partitions", new Range(1_000, 1, 10_000),
            "--settle-seconds", new Range(40, 0, 3_600),
            "--idle-seconds", new Range(60, 1, 3_600),
            "--port", new Range(14_000, 1_024, 65_000));
    private static final Range CONNECTIONS = new Range(1, 1, 1_000);

    private final Map<String, String> given = new HashMap<>();

    private record Range(int standard, int min, int max) {
        int parse(String option, String text) {
            int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
            if (value < min || value > max) {
                throw new IllegalArgumentException(
                        option + "=" + text + " must be a number from " + min + " to " + max);
            }
            return value;
        }
    }

    /** Checks all arguments, so that a mistake shows before a node starts. Of a repeated option the last one counts. */
    Options(String... arguments) {
        for (Iterator<String> rest = List.of(arguments).iterator(); rest.hasNext(); ) {
            String option = rest.next();
            if (FLAGS.contains(option)) {
                given.put(option, "");
            } else if (!takesValue(option)) {
                throw new IllegalArgumentException("unknown option=" + option);
            } else if (rest.hasNext()) {
                given.put(option, rest.next());
            } else {
                throw new IllegalArgumentException("option=" + option + " needs a value");
            }
        }
        NUMBERS.keySet().forEach(this::number);
        CHOICES.keySet().forEach(this::chosen);
        connections();
    }

    private static boolean takesValue(String option) {
        return PATHS.contains(option)
                || CHOICES.containsKey(option)
                || NUMBERS.containsKey(option)
                || option.equals("--connections");
    }

    boolean has(String flag) {
        return given.containsKey(flag);
    }

    int number(String option) {
        Range range = required(NUMBERS, option);
        String text = given.get(option);
        return text == null ? range.standard() : range.parse(option, text);
    }

    Path path(String option) {
        return Path.of(required(given, option)).toAbsolutePath().normalize();
    }

    /** The chosen names, in their fixed order. */
    List<String> chosen(String option) {
        List<String> known = required(CHOICES, option);
        String all = String.join(",", known);
        String text = given.getOrDefault(option, all);
        List<String> names = List.of(text.split(",", -1));
        if (!known.containsAll(names)) {
            throw new IllegalArgumentException(option + "=" + text + " must be some of " + all);
        }
        return known.stream().filter(names::contains).toList();
    }

    List<Integer> connections() {
        return Stream.of(given.getOrDefault("--connections", "1,16,64").split(",", -1))
                .map(text -> CONNECTIONS.parse("--connections", text))
                .toList();
    }

    private static <T> T required(Map<String, T> values, String option) {
        T value = values.get(option);
        if (value == null) {
            throw new IllegalArgumentException("option=" + option + " is missing");
        }
        return value;
    }
}
