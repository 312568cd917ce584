package io.gregor.transforms;

import io.gregor.api.schemas.FieldPath;
import io.gregor.api.schemas.FieldPath.Part;
import io.gregor.api.shell.CommandCall;
import io.gregor.rules.RuleJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns the options of {@code transform:set} into a rule. What is not named stays. Immutable. */
final class RuleOptions {
    private static final List<String> REPLACEMENTS = List.of("--with", "--null", "--keep-last", "--hash");

    /** Those that a rule of the first version cannot have. */
    private static final List<String> NEWER =
            List.of("--null", "--keep-last", "--hash", "--accept-schema", "--tombstones", "--unreadable");

    private static final String INLINE = "inline";

    private final CommandCall call;
    private final List<String> connect;
    private final Evidence evidence;
    private final long nowMs;

    /** What the topic's recent records tell. */
    interface Evidence {
        /** For each of them that can be read, whether it has the field; the oldest first. */
        List<Boolean> presence(FieldPath path);
    }

    RuleOptions(CommandCall call, Evidence evidence, long nowMs) {
        this.call = call;
        this.connect = ConnectorFile.keys(call);
        this.evidence = evidence;
        this.nowMs = nowMs;
        List<String> given = REPLACEMENTS.stream().filter(call::has).toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException("options=" + given + " exclude each other");
        }
    }

    /** A rule keeps its version unless the command says what it does, or needs the newer one. */
    RuleJson applyTo(RuleJson before) {
        RuleJson rule = withCommon(before);
        boolean isNewest = before.fields().has(Transform.VERSION);
        if (!isNewest
                && connect.isEmpty()
                && Stream.concat(NEWER.stream(), Stream.of("--mask", "--hide")).noneMatch(call::has)) {
            return rule;
        }
        rule = rule.with(Transform.VERSION, List.of(Transform.NEWEST_VERSION))
                .withOptions(call, List.of("tombstones", "unreadable"));
        requireAction(rule, "hide", List.of("--tombstones"));
        requireAction(rule, "mask", List.of("--null", "--keep-last", "--hash", "--accept-schema"));
        return rule.texts("mask").isEmpty() ? rule : withRenames(withReplacement(withPaths(rule, isNewest)), before);
    }

    /** The same for the plugin of release 0.2; empty if that would read it otherwise, or not at all. */
    Optional<RuleJson> applyToFirstVersion(RuleJson before) {
        boolean isKnown = NEWER.stream().noneMatch(call::has)
                && !before.fields().has(Transform.VERSION)
                && call.option("--hide")
                        .map(one -> Comparison.parse(one).isPresent() && !one.matches("(?i).* (or|and) .*"))
                        .orElse(true);
        return Optional.of(withCommon(before)
                        .with(
                                "connect",
                                connect.stream()
                                        .filter(pair -> !pair.matches("(key|value)\\.converter.*"))
                                        .toList()))
                .filter(rule -> isKnown);
    }

    private RuleJson withCommon(RuleJson before) {
        List<String> emptied = Transform.SELECTORS.stream()
                .filter(name -> call.options("--" + name).equals(List.of("none")))
                .toList();
        return before.withOptions(call, List.of("mask", "with", "hide", "mode"))
                .withOptions(call, Transform.SELECTORS)
                .without(emptied)
                .with("connect", connect);
    }

    private void requireAction(RuleJson rule, String action, List<String> options) {
        options.stream()
                .filter(option -> call.has(option) && rule.texts(action).isEmpty())
                .forEach(option -> {
                    throw new IllegalArgumentException(option + " goes with --" + action);
                });
    }

    /** A path of the first version is of the value. So is {@code key} if values have such a field; {@code .key} never is. */
    private RuleJson withPaths(RuleJson rule, boolean wasNewest) {
        if (wasNewest && !call.has("--mask")) {
            return rule;
        }
        Predicate<String> isOfValue = call.has("--mask")
                ? text -> MaskAction.guess(text)
                        .filter(guess -> text.startsWith(Part.KEY.word())
                                && evidence.presence(guess).contains(true))
                        .isPresent()
                : text -> MaskAction.guess(text).isPresent();
        return rule.with(
                "mask",
                rule.texts("mask").stream()
                        .map(text -> isOfValue.test(text) ? ".value." + text : text)
                        .toList());
    }

    private RuleJson withReplacement(RuleJson rule) {
        if (REPLACEMENTS.stream().noneMatch(call::has)) {
            return rule;
        }
        if (call.has("--with")) {
            return without(rule, "as");
        }
        String kind = call.option("--keep-last")
                .map(count -> MaskAction.LAST + count)
                .orElse(call.has("--hash") ? MaskAction.HASH : MaskAction.NULL);
        return without(rule, "with").with("as", List.of(kind));
    }

    /** Envelopes have no earlier versions to ask, so the rule notes since when they should have each field. */
    private RuleJson withRenames(RuleJson rule, RuleJson before) {
        List<String> accepted = new ArrayList<>(call.options("--accept-schema"));
        boolean acceptsInline = accepted.remove(INLINE);
        accepted.stream()
                .filter(id -> !id.matches("\\d{1,10}|[\\p{XDigit}-]{36}"))
                .forEach(id -> {
                    throw new IllegalArgumentException(
                            "accept-schema=" + id + " must be a schema's id or GUID, or " + INLINE);
                });
        List<String> expected = new ArrayList<>();
        for (String text : rule.texts("mask")) {
            FieldPath path = MaskAction.path(text);
            boolean wasMasked = before.fields().has(Transform.VERSION)
                    && before.texts("mask").contains(text);
            Optional<String> earlier = before.texts("expect").stream()
                    .filter(entry -> entry.substring(entry.indexOf(' ') + 1).equals(text))
                    .findFirst();
            List<Boolean> presence = evidence.presence(path);
            if (wasMasked && earlier.isPresent() && (!acceptsInline || !presence.contains(false))) {
                expected.add(earlier.get());
            } else if (path.part() != Part.HEADERS && (presence.isEmpty() ? !wasMasked : hasStayed(presence))) {
                expected.add(nowMs + " " + text);
            }
        }
        List<String> ids = Stream.concat(rule.texts("accept").stream(), accepted.stream())
                .distinct()
                .toList();
        return without(rule, "expect").with("expect", expected).with("accept", ids);
    }

    /** Whether each record since the first with this field has it. Otherwise the topic holds several kinds of records. */
    private static boolean hasStayed(List<Boolean> presence) {
        return presence.indexOf(true) > presence.lastIndexOf(false);
    }

    private static RuleJson without(RuleJson rule, String name) {
        return new RuleJson(rule.fields().deepCopy().without(name));
    }
}
