package io.gregor.transforms;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.Mask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A field that two rules hash, so that it does not equal what one of them makes of the same value. Immutable.
 *
 * @param first the name of the rule that runs first
 * @param isStored whether both run on write, so that the damage stays
 */
record DoubleHash(String first, String second, String field, boolean isStored) {
    /** Those that a change of a topic's rules brings. */
    static List<DoubleHash> added(TopicRules before, TopicRules after) {
        Set<List<Object>> known = of(before).stream().map(DoubleHash::identity).collect(Collectors.toSet());
        return of(after).stream().filter(one -> !known.contains(one.identity())).toList();
    }

    /** Has no semicolon, which separates the losses of a step. */
    String line() {
        return "rule=" + second + " hashes " + field + " a second time after rule=" + first
                + (isStored
                        ? ", so new records are stored with other hashes for good"
                        : ", so readers get the hash of a hash");
    }

    /** The order of two hashes makes no difference. */
    private List<Object> identity() {
        return List.of(Stream.of(first, second).sorted().toList(), field, isStored);
    }

    private static List<DoubleHash> of(TopicRules rules) {
        List<Transform> hashes = rules.all().stream()
                .filter(rule -> rule.json().text("as", "").equals(MaskAction.HASH))
                .sorted(Comparator.comparing(rule -> rule.direction() == Direction.READ))
                .map(rule -> Transform.of(rule.name(), rule.json(), rule.direction(), null))
                .filter(rule -> rule.mode() == Transform.Mode.APPLY)
                .toList();
        List<DoubleHash> all = new ArrayList<>();
        for (int place = 0; place < hashes.size(); place++) {
            Transform second = hashes.get(place);
            for (Transform first : hashes.subList(0, place)) {
                if (first.direction() != second.direction()
                        || Audience.of(first).overlaps(Audience.of(second))) {
                    common(first.mask(), second.mask())
                            .forEach(field -> all.add(new DoubleHash(
                                    first.name(), second.name(), field, second.direction() == Direction.WRITE)));
                }
            }
        }
        return all;
    }

    private static Stream<String> common(Mask one, Mask other) {
        return Stream.concat(
                        Stream.concat(
                                        one.paths().stream().filter(path -> Coverage.touches(other, path)),
                                        other.paths().stream().filter(path -> Coverage.touches(one, path)))
                                .map(FieldPath::toString),
                        Stream.of("the unlisted fields")
                                .filter(fields ->
                                        !one.shown().isEmpty() && !other.shown().isEmpty()))
                .distinct();
    }
}
