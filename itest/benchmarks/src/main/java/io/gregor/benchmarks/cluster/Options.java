package io.gregor.benchmarks.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A command line; the {@code --help} of its script explains it. Immutable. */
public final class Options {
    private static final Set<String> FLAGS = Set.of("--keep", "--stop", "--threads");
    private static final Set<String> TEXTS = Set.of("--dir", "--dist", "--kafka-libs", "--connections");
    private static final List<String> TARGETS = List.of("gregor", "kafka");
    private static final Range CONNECTIONS = new Range(1, 1, 1_000);

    private final Syntax syntax;
    private final Map<String, String> given = new HashMap<>();

    /** The loads, and the options besides those that say where the nodes are. */
    public record Syntax(List<String> loads, Set<String> texts, Map<String, Range> numbers) {}

    public record Range(int standard, int min, int max) {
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
    public Options(Syntax syntax, String... arguments) {
        this.syntax = syntax;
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
        syntax.numbers().keySet().forEach(this::number);
        loads();
        targets();
        connections();
    }

    private boolean takesValue(String option) {
        return TEXTS.contains(option)
                || syntax.texts().contains(option)
                || syntax.numbers().containsKey(option)
                || option.equals("--loads")
                || option.equals("--targets");
    }

    public boolean has(String flag) {
        return given.containsKey(flag);
    }

    public int number(String option) {
        Range range = required(syntax.numbers(), option);
        String text = given.get(option);
        return text == null ? range.standard() : range.parse(option, text);
    }

    public Path path(String option) {
        return Path.of(required(given, option)).toAbsolutePath().normalize();
    }

    /** Further lines for the configuration of Kafka's nodes. */
    String kafkaSettings() {
        return given.getOrDefault("--kafka-set", "").replace(',', '\n');
    }

    public Duration window() {
        return Duration.ofMillis(number("--window-ms"));
    }

    public long windowBytes() {
        return number("--window-mb") * 1_000_000L;
    }

    public List<String> loads() {
        return chosen("--loads", syntax.loads());
    }

    /** Kafka comes last. */
    public List<Target> targets() {
        List<String> names = chosen("--targets", TARGETS);
        return Stream.of(Target.values())
                .filter(target -> target == Target.BASELINE ? has("--baseline") : names.contains(target.toString()))
                .toList();
    }

    /** Whether the name contains one of the texts of {@code --cases}, in any case of letters. */
    public boolean wantsCase(String name) {
        return Stream.of(given.getOrDefault("--cases", "").split(",", -1))
                .anyMatch(text -> name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)));
    }

    /** The chosen names, in their fixed order. */
    private List<String> chosen(String option, List<String> known) {
        String all = String.join(",", known);
        String text = given.getOrDefault(option, all);
        List<String> names = List.of(text.split(",", -1));
        if (!known.containsAll(names)) {
            throw new IllegalArgumentException(option + "=" + text + " must be some of " + all);
        }
        return known.stream().filter(names::contains).toList();
    }

    public List<Integer> connections() {
        return Stream.of(given.getOrDefault("--connections", "1,16,64").split(",", -1))
                .map(text -> CONNECTIONS.parse("--connections", text))
                .distinct()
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
