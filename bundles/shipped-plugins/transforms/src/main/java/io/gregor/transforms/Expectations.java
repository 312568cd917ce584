package io.gregor.transforms;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.Mask;
import io.gregor.rules.RuleJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Since when the records should have each field of a rule, so that a schema without it is noticed. The rule stores {@code
 * TIME_MS PATH} for a field, and {@code TIME_MS @OFFSET OFFSET ...} for the ends that the partitions had at a time, because a
 * producer chooses its timestamps. Release 0.3 passes over the second form, as over any path that it does not mask. Immutable.
 */
record Expectations(Map<FieldPath, Long> sinceMs, NavigableMap<Long, List<Long>> ends) {
    /** The ends of more would take too much of a setting. */
    static final int MAX_PARTITIONS = 256;

    private static final String FIELD = "expect";

    /** Throws an IllegalArgumentException for the user. */
    static Expectations of(RuleJson rule) {
        Expectations all = new Expectations(new LinkedHashMap<>(), new TreeMap<>());
        for (String entry : rule.texts(FIELD)) {
            long timeMs = Long.parseLong(entry.split(" ", 2)[0]);
            String text = entry.substring(entry.indexOf(' ') + 1);
            if (text.matches("@\\d[\\d ]*+")) {
                all.ends.put(
                        timeMs,
                        Stream.of(text.substring(1).split(" ", -1))
                                .map(Long::valueOf)
                                .toList());
            } else {
                all.sinceMs.put(MaskAction.path(text), timeMs);
            }
        }
        return all;
    }

    /** Whatever is being written is new. */
    Mask.Renames renames(RuleJson rule, Direction direction, List<FieldPath> watched) {
        Map<FieldPath, Long> times = new HashMap<>(sinceMs);
        times.replaceAll((path, timeMs) -> direction == Direction.WRITE ? 0 : timeMs);
        return new Mask.Renames(Set.copyOf(rule.texts("accept")), times, watched);
    }

    /** The last time at which a partition is known to have ended before this offset; -1 if there is none. */
    long writtenAfterMs(int partition, long offset) {
        long last = -1;
        for (Map.Entry<Long, List<Long>> then : ends.entrySet()) {
            last = partition >= then.getValue().size()
                            || offset >= then.getValue().get(partition)
                    ? then.getKey()
                    : last;
        }
        return last;
    }

    /** Whether these stop at each record that lacks a field, where the earlier ones have. */
    boolean keep(Expectations earlier, FieldPath field) {
        long thenMs = earlier.sinceMs.getOrDefault(field, Long.MAX_VALUE);
        Map.Entry<Long, List<Long>> mark = earlier.ends.ceilingEntry(thenMs);
        return sinceMs.entrySet().stream()
                        .anyMatch(one -> one.getKey().equals(start(field, one.getKey())) && one.getValue() <= thenMs)
                && (mark == null || mark.getValue().equals(ends.get(mark.getKey())));
    }

    /**
     * Those of a rule that is set now.
     *
     * @param earlier the paths that the rule has had so far
     * @param acceptsLoss whether to give up the fields that recent records lack
     */
    Expectations next(
            List<FieldPath> paths,
            List<FieldPath> earlier,
            boolean acceptsLoss,
            RuleOptions.Evidence evidence,
            long nowMs) {
        boolean isEmpty = !evidence.ends().isEmpty() && evidence.ends().stream().allMatch(end -> end == 0);
        Map<FieldPath, Long> next = new LinkedHashMap<>();
        Set<FieldPath> present = new HashSet<>();
        for (FieldPath path : paths) {
            List<List<FieldPath>> records = evidence.declared(path);
            sinceMs.forEach((field, timeMs) -> {
                if (path.reaches(field)
                        && !(acceptsLoss
                                && presence(records, start(field, path)).contains(false))) {
                    next.merge(start(field, path), timeMs, Math::min);
                }
            });
            if (records.isEmpty() && !earlier.contains(path)) {
                next.putIfAbsent(path, isEmpty ? 0 : nowMs);
            }
            for (FieldPath field : candidates(path, records)) {
                if (hasStayed(presence(records, field))) {
                    next.putIfAbsent(field, nowMs);
                    present.add(field);
                }
            }
        }
        return new Expectations(next, marks(next, present, evidence.ends(), nowMs));
    }

    /** Each field that a {@code *} stands for is watched by itself, since another could conceal its loss. At the end, it covers any new name. */
    private static List<FieldPath> candidates(FieldPath path, List<List<FieldPath>> records) {
        boolean isAlone =
                records.isEmpty() || path.names().get(path.names().size() - 1).equals(FieldPath.ANY);
        return Stream.concat(Stream.of(path), isAlone ? Stream.empty() : records.get(records.size() - 1).stream())
                .filter(field -> field.names().stream().allMatch(name -> name.matches("[^\".]++")))
                .toList();
    }

    private NavigableMap<Long, List<Long>> marks(
            Map<FieldPath, Long> next, Set<FieldPath> present, List<Long> offsets, long nowMs) {
        NavigableMap<Long, List<Long>> marks = new TreeMap<>();
        List<FieldPath> unmarked = new ArrayList<>();
        next.forEach((field, timeMs) -> Optional.ofNullable(ends.ceilingEntry(timeMs))
                .ifPresentOrElse(mark -> marks.put(mark.getKey(), mark.getValue()), () -> unmarked.add(field)));
        if (!unmarked.isEmpty()
                && present.containsAll(unmarked)
                && !offsets.isEmpty()
                && offsets.size() <= MAX_PARTITIONS) {
            marks.put(nowMs, offsets);
        }
        return marks;
    }

    /** As much of a field's path as the other path has names. */
    private static FieldPath start(FieldPath field, FieldPath other) {
        return new FieldPath(
                field.part(), field.names().stream().limit(other.names().size()).toList());
    }

    private static List<Boolean> presence(List<List<FieldPath>> records, FieldPath field) {
        return records.stream()
                .map(declared -> declared.stream().anyMatch(field::reaches))
                .toList();
    }

    /** Whether each record since the first with this field has it. Otherwise the topic holds several kinds of records. */
    private static boolean hasStayed(List<Boolean> presence) {
        return presence.indexOf(true) > presence.lastIndexOf(false);
    }

    /** The rule as its options alone make it. */
    static RuleJson removeFrom(RuleJson rule) {
        return rule.without(List.of(FIELD));
    }

    RuleJson storeIn(RuleJson rule) {
        List<String> entries = new ArrayList<>();
        sinceMs.forEach((field, timeMs) -> entries.add(timeMs + " "
                + rule.texts("mask").stream()
                        .filter(text -> MaskAction.path(text).equals(field))
                        .findFirst()
                        .orElse(text(field))));
        ends.forEach((timeMs, offsets) -> entries.add(
                timeMs + " @" + offsets.stream().map(String::valueOf).collect(Collectors.joining(" "))));
        return removeFrom(rule).with(FIELD, entries);
    }

    private static String text(FieldPath field) {
        return field.part().word()
                + field.names().stream()
                        .map(name -> name.matches("\\w++|\\*") ? "." + name : "[\"" + name + "\"]")
                        .collect(Collectors.joining());
    }
}
