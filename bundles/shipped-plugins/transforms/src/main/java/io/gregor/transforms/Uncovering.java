package io.gregor.transforms;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.schemas.Mask;
import io.gregor.rules.RuleJson;
import io.gregor.rules.RuleReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.types.Password;
import org.jspecify.annotations.Nullable;

/**
 * Warns of what a rule stops covering when it is changed or removed, and for whom. It compares the two forms of the rule
 * and not their hits, because the recent records may lack the field. Owned by the thread of the command.
 */
final class Uncovering {
    private final Transform before;
    private final RuleJson json;
    private final Audience audience;
    private final RuleReport report;

    private Uncovering(Transform before, RuleJson json, RuleReport report) {
        this.before = before;
        this.json = json;
        this.audience = Audience.of(before);
        this.report = report;
    }

    /** Empty if the rule only observes, or if it cannot be read. Such a rule can still be mended or removed. */
    static Optional<Uncovering> of(TopicRules.Stored stored, @Nullable Password hashKey, RuleReport report) {
        try {
            return Optional.of(Transform.of(stored.name(), stored.json(), stored.direction(), hashKey))
                    .filter(rule -> rule.mode() == Transform.Mode.APPLY)
                    .map(rule -> new Uncovering(rule, stored.json(), report));
        } catch (IllegalArgumentException unreadable) {
            report.warn("the change may uncover what the stored rule names, which cannot be read: "
                    + unreadable.getMessage());
            return Optional.empty();
        }
    }

    void byRemoval() {
        warn(action(), audience, "");
    }

    void byChange(Transform next, RuleJson nextJson, RuleOptions.Evidence evidence) {
        if (next.mode() == Transform.Mode.OBSERVE) {
            warn(action(), audience, ": it only observes");
            return;
        }
        if (next.direction() != before.direction()) {
            String effect = next.direction() == Direction.WRITE
                    ? "on write, so the stored records are uncovered"
                    : "on read, so new records are stored uncovered";
            warn(action(), audience, ": it applies only " + effect + "; for both, give the new rule another name");
            return;
        }
        warn(action(), audience.notListedIn(Audience.of(next)), "; --principal replaces the list, so name all of them");
        warn(action(), audience.exemptIn(Audience.of(next)), ": --except exempts them");
        if (next.ifUnreadable() == Transform.Unreadable.PASS && before.ifUnreadable() != Transform.Unreadable.PASS) {
            warn(action(), audience, " where it cannot read a record: it passes that record unchanged");
        }
        if (before.action() instanceof MaskAction mask) {
            compare(mask.reading().mask(), next.action().reading().mask(), evidence);
        } else if (before.action() instanceof Hide hide && next.action() instanceof Hide nextHide) {
            compare(hide, nextHide);
        } else if (!json.texts("connect").equals(nextJson.texts("connect"))) {
            warn(action(), audience, "; check that the new settings cover as much");
        }
    }

    private void compare(Mask mask, Mask next, RuleOptions.Evidence evidence) {
        List<String> texts = json.texts("mask");
        List<String> dropped = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        for (int place = 0; place < texts.size(); place++) {
            boolean losesGuess = MaskAction.guess(texts.get(place))
                    .filter(guess -> mask.guesses().contains(guess) && !covers(next, guess))
                    .filter(guess -> evidence.presence(guess).contains(true))
                    .isPresent();
            (covers(next, mask.paths().get(place)) && !losesGuess ? kept : dropped).add(texts.get(place));
        }
        if (!dropped.isEmpty()) {
            warn(
                    "masks " + String.join(", ", dropped),
                    audience,
                    "; repeat --mask for each field, or give the new rule another name");
        }
        if (!kept.isEmpty()) {
            compare(mask.replacement(), next.replacement(), String.join(", ", kept));
        }
        if (acceptsMore(mask.renames(), next, evidence)) {
            warn(action(), audience, " where a schema has renamed a field, unless --mask has its new name");
        }
    }

    /** A path also covers the fields below it. The name of a header is one name, even with dots. */
    private static boolean covers(Mask mask, FieldPath field) {
        List<String> names = field.names();
        return Stream.concat(mask.paths().stream(), mask.guesses().stream())
                .filter(path -> path.part() == field.part())
                .map(FieldPath::names)
                .filter(way -> field.part() == Part.HEADERS ? way.equals(names) : way.size() <= names.size())
                .anyMatch(way -> IntStream.range(0, way.size())
                        .allMatch(step -> way.get(step).equals(FieldPath.ANY)
                                || way.get(step).equals(names.get(step))));
    }

    private void compare(Mask.Replacement replacement, Mask.Replacement next, String fields) {
        int shown = replacement instanceof Mask.Last last ? last.count() : 0;
        if (next instanceof Mask.Last last && last.count() > shown) {
            warn("masks the last " + last.count() + " characters of " + fields, audience, "");
        } else if (next instanceof Mask.Hash && !(replacement instanceof Mask.Hash)) {
            warn("conceals which values of " + fields + " are equal", audience, "");
        }
    }

    /** Whether records pass at which readers have stopped so far, because their schema has lost a masked field. */
    private static boolean acceptsMore(Mask.Renames renames, Mask next, RuleOptions.Evidence evidence) {
        return !renames.acceptedIds().containsAll(next.renames().acceptedIds())
                || renames.expectedSinceMs().entrySet().stream()
                        .filter(since -> next.paths().contains(since.getKey()))
                        .filter(since -> next.renames().expectedSinceMs().getOrDefault(since.getKey(), Long.MAX_VALUE)
                                > since.getValue())
                        .anyMatch(since -> evidence.presence(since.getKey()).contains(false));
    }

    private void compare(Hide hide, Hide next) {
        if (!next.includes(hide)) {
            warn(action(), audience, ", unless they match the new condition");
        }
        if (next.tombstones() == Hide.Tombstones.PASS && hide.tombstones() != Hide.Tombstones.PASS) {
            warn("hides tombstones and their keys", audience, "");
        }
    }

    private String action() {
        if (before.action() instanceof MaskAction) {
            return "masks " + String.join(", ", json.texts("mask"));
        }
        return before.action() instanceof Hide
                ? "hides the records with " + json.text("hide", "")
                : "applies " + json.describe(List.of("connect"));
    }

    private void warn(String action, Audience uncovered, String rest) {
        if (!uncovered.isEmpty()) {
            report.warn("the rule no longer " + action + " for " + uncovered + rest);
        }
    }
}
