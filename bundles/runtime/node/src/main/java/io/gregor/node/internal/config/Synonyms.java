package io.gregor.node.internal.config;

import io.gregor.internal.node.Assignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Keys that set the same thing. Kafka ranks them, wherever they are typed. Here the last one is in effect, and the
 * command line comes after the file. The exception protects a file that was written for Kafka's ranking: a later line
 * never shortens the retention, because that would delete records. Immutable.
 */
final class Synonyms {
    /** Each from the highest rank to the lowest. */
    private static final List<List<String>> RANKINGS = List.of(
            List.of("log.dirs", "log.dir"),
            List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours"),
            List.of("log.roll.ms", "log.roll.hours"),
            List.of("log.roll.jitter.ms", "log.roll.jitter.hours"));

    private static final Map<String, TimeUnit> RETENTION_UNITS = Map.of(
            "log.retention.ms", TimeUnit.MILLISECONDS,
            "log.retention.minutes", TimeUnit.MINUTES,
            "log.retention.hours", TimeUnit.HOURS);

    private Synonyms() {}

    /** Returns the key and its synonyms, from the highest rank to the lowest. */
    static List<String> of(String key) {
        return RANKINGS.stream().filter(keys -> keys.contains(key)).findFirst().orElse(List.of(key));
    }

    /** Leaves out each assignment that a later one replaces, so that Kafka's ranking picks the later one. */
    static List<Assignment> withoutReplaced(List<Assignment> inOrder) {
        Map<String, Assignment> kept = new LinkedHashMap<>();
        for (Assignment later : inOrder) {
            for (String key : of(later.key())) {
                kept.computeIfPresent(key, (same, earlier) -> replaces(later, earlier) ? null : earlier);
            }
            kept.put(later.key(), later);
        }
        return List.copyOf(kept.values());
    }

    private static boolean replaces(Assignment later, Assignment earlier) {
        return earlier.key().equals(later.key())
                || (outranks(earlier, later) && (later.isOverride() || !mayShortenRetention(earlier, later)));
    }

    /** Describes the lines of the file whose order contradicts Kafka's ranking. */
    static List<String> warnings(Settings settings) {
        List<String> warnings = new ArrayList<>();
        List<Assignment> ranked = settings.typed().stream()
                .filter(typed -> of(typed.key()).size() > 1)
                .toList();
        for (Assignment earlier : settings.assignments()) {
            for (Assignment later : ranked) {
                if (!earlier.isOverride() && earlier.line() < later.line() && outranks(earlier, later)) {
                    warnings.add(settings.describe(
                            later.key(),
                            "sets the same as " + earlier.key() + " in line " + earlier.line() + ", and "
                                    + settings.assignment(settings.effectiveKey(later.key()), "")
                                    + " takes precedence: remove one of the two lines"));
                }
            }
        }
        return warnings;
    }

    private static boolean outranks(Assignment one, Assignment other) {
        List<String> ranking = of(one.key());
        return ranking.indexOf(one.key()) < ranking.indexOf(other.key());
    }

    private static boolean mayShortenRetention(Assignment earlier, Assignment later) {
        try {
            return RETENTION_UNITS.containsKey(later.key()) && retentionMs(later) < retentionMs(earlier);
        } catch (NumberFormatException variableOrInvalid) {
            return true;
        }
    }

    private static long retentionMs(Assignment retention) {
        long amount = Long.parseLong(retention.value().strip());
        return amount < 0
                ? Long.MAX_VALUE
                : Objects.requireNonNull(RETENTION_UNITS.get(retention.key())).toMillis(amount);
    }
}
