package io.gregor.transforms;

import io.gregor.rules.Names;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The principals to which a rule applies, for a warning. Two patterns share a name only if one includes the other, so the
 * patterns alone tell whom a change leaves out. Immutable.
 *
 * @param patterns a lone {@code *} for all principals
 */
record Audience(Direction direction, List<String> patterns, List<String> except) {
    private static final String ALL = "*";

    static Audience of(Transform rule) {
        Names principals = rule.clients().principals();
        return new Audience(
                rule.direction(),
                principals.isEmpty() ? List.of(ALL) : principals.patterns(),
                rule.clients().except().patterns());
    }

    /** Those of this audience that the other one does not list. */
    Audience notListedIn(Audience other) {
        return narrowed(
                patterns,
                Stream.concat(except.stream(), other.patterns.stream()).toList());
    }

    /** Those of this audience that the other one exempts. */
    Audience exemptIn(Audience other) {
        return narrowed(
                Stream.concat(
                                other.except.stream().filter(new Names(patterns)::has),
                                patterns.stream().filter(new Names(other.except)::has))
                        .toList(),
                except);
    }

    /** Whether some principal is in both. */
    boolean overlaps(Audience other) {
        List<String> listedInBoth = Stream.concat(
                        patterns.stream().filter(new Names(other.patterns)::has),
                        other.patterns.stream().filter(new Names(patterns)::has))
                .toList();
        return !narrowed(
                        listedInBoth,
                        Stream.concat(except.stream(), other.except.stream()).toList())
                .isEmpty();
    }

    /** Leaves out the patterns that are exempt as a whole, and the exceptions that concern none of the others. */
    private Audience narrowed(List<String> wanted, List<String> exempt) {
        Names whole = new Names(exempt);
        List<String> left =
                wanted.stream().filter(one -> !whole.has(one)).distinct().toList();
        return new Audience(
                direction,
                left,
                exempt.stream().filter(new Names(left)::has).distinct().toList());
    }

    boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** On write, a rule selects producers and not readers. */
    @Override
    public String toString() {
        boolean isOnRead = direction == Direction.READ;
        String all = isOnRead ? "all readers" : "all producers";
        return (isOnRead ? "" : "the records of ")
                + (patterns.contains(ALL) ? all : shown(patterns))
                + (except.isEmpty() ? "" : " except " + shown(except));
    }

    private static String shown(List<String> names) {
        return names.stream()
                .map(name -> name.contains(",") ? "\"" + name + "\"" : name)
                .collect(Collectors.joining(", "));
    }
}
