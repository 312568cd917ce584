package io.gregor.transforms;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.api.shell.CommandCall;
import io.gregor.rules.RuleJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule's name and options as a command has got them. Immutable.
 *
 * @param words by the options' names without dashes; a flag has one empty value
 */
record GivenRule(String name, Map<String, List<String>> words) {
    static final String ACCEPT = "accept-schema";
    static final String ON = "on";
    static final String MODE = "mode";
    static final String KEEP_LAST = "keep-last";
    static final String LAST = "last";

    static final List<String> LISTS = List.of(MaskAction.SHOWN, "mask", "connect", "principal", "except", ACCEPT);
    static final List<String> TEXTS = List.of("hide", "with", KEEP_LAST, "tombstones", "unreadable", ON, MODE);
    static final List<String> FLAGS = List.of(MaskAction.NULL, MaskAction.HASH);

    /** The options that say what a rule is. */
    static final List<String> WORDS =
            Stream.of(LISTS, TEXTS, FLAGS).flatMap(List::stream).toList();

    private static final String REPLACE = "replace";
    private static final List<String> OF_JSON =
            Stream.concat(WORDS.stream(), Stream.of(LAST)).toList();

    /** That of {@code transform:set}. */
    static GivenRule of(CommandCall call) {
        Map<String, List<String>> words = new HashMap<>();
        OF_JSON.forEach(word -> words.put(word, call.options("--" + word)));
        words.put(REPLACE, call.options("--" + REPLACE));
        words.put("connect", ConnectorFile.keys(call));
        return new GivenRule(call.arguments().get(1), words);
    }

    /** Reads {@code RULE=JSON} of {@code transform:apply}, which is a whole rule. Throws an IllegalArgumentException for the user. */
    static GivenRule parse(String typed) {
        String[] parts = typed.split("=", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException("--set needs RULE=JSON, as in cards={\"mask\":[\"value.card\"]}");
        }
        RuleJson json = RuleJson.parse(parts[1]).only(OF_JSON);
        Map<String, List<String>> words = new HashMap<>(Map.of(REPLACE, List.of("")));
        json.fields().forEachEntry((word, value) -> {
            boolean isFlag = FLAGS.contains(word) || word.equals(LAST);
            boolean isList = LISTS.contains(word)
                    && value.isArray()
                    && value.valueStream().allMatch(GivenRule::isText);
            if (isFlag ? !value.isBoolean() : !isList && !isText(value)) {
                throw new IllegalArgumentException("field=" + word + " must be "
                        + (isFlag ? "true or false" : LISTS.contains(word) ? "a list of texts" : "a text"));
            }
            words.put(word, !isFlag ? json.texts(word) : value.asBoolean() ? List.of("") : List.of());
        });
        return new GivenRule(RuleJson.checkName(parts[0]), words);
    }

    private static boolean isText(JsonNode value) {
        return value.isTextual() || value.isIntegralNumber();
    }

    List<String> values(String word) {
        return words.getOrDefault(word, List.of());
    }

    /** All values of an option such as {@code --mask}. */
    List<String> options(String option) {
        return values(option.substring("--".length()));
    }

    Optional<String> option(String option) {
        return options(option).stream().findFirst();
    }

    boolean has(String option) {
        return !options(option).isEmpty();
    }
}
