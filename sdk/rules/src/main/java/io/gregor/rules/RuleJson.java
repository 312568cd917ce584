package io.gregor.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.StateValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;

/**
 * A rule as a setting stores it: an object of texts and arrays of texts, such as
 * <code>{"mode":"refuse","principal":["User:a","User:b"]}</code>. A command builds one from {@link #EMPTY}, and stores
 * its {@link #toString}. Immutable.
 *
 * @param fields the object, which nobody may change afterwards
 */
public record RuleJson(ObjectNode fields) {
    /** The rule without fields. */
    public static final RuleJson EMPTY = new RuleJson(JsonNodeFactory.instance.objectNode());

    /**
     * Reads a stored rule.
     *
     * @throws IllegalArgumentException if the text is not an object of JSON
     */
    public static RuleJson parse(String text) {
        try {
            return of(new ObjectMapper().readTree(text));
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException("a rule must be JSON: " + malformed.getOriginalMessage(), malformed);
        }
    }

    /**
     * Makes a rule of each setting, in the order of the names.
     *
     * @param prefix what all keys begin with; the rest of a key is the rule's name
     * @param values the settings, as {@code NodeSettings.own} passes them
     * @param rule makes a rule from its name and JSON, or throws an IllegalArgumentException
     * @throws ConfigException with the key of the first rule that has a mistake
     */
    public static <R> List<R> parseAll(
            String prefix, Map<String, String> values, BiFunction<String, RuleJson, R> rule) {
        List<R> all = new ArrayList<>();
        new TreeMap<>(values).forEach((key, value) -> {
            try {
                all.add(rule.apply(key.substring(prefix.length()), parse(value)));
            } catch (IllegalArgumentException wrong) {
                throw new ConfigException("key=" + key + ": " + wrong.getMessage());
            }
        });
        return List.copyOf(all);
    }

    /**
     * Takes a rule that is part of a larger document.
     *
     * @throws IllegalArgumentException if the node is not an object
     */
    public static RuleJson of(JsonNode node) {
        if (node instanceof ObjectNode object) {
            return new RuleJson(object);
        }
        throw new IllegalArgumentException("a rule must be an object of JSON, as the plugin's commands write it");
    }

    /**
     * Returns the name of a rule.
     *
     * @throws IllegalArgumentException unless it has 1 to 60 lower-case letters, digits and dashes
     */
    public static String checkName(String name) {
        if (!name.matches("[a-z0-9-]{1,60}")) {
            throw new IllegalArgumentException(
                    "name=" + name + " must have up to 60 lower-case letters, digits and dashes");
        }
        return name;
    }

    /**
     * Returns this rule.
     *
     * @throws IllegalArgumentException if it has other fields, since a mistyped one would widen the rule
     */
    public RuleJson only(List<String> known) {
        fields.forEachEntry((name, value) -> {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("field=" + name + " must be one of " + known);
            }
        });
        return this;
    }

    /** The text of a field, or {@code otherwise} if it is missing. */
    public String text(String name, String otherwise) {
        return fields.path(name).asText(otherwise);
    }

    /** The texts of a field that has one or several; none if it is missing. */
    public List<String> texts(String name) {
        JsonNode value = fields.path(name);
        return value.isValueNode()
                ? List.of(value.asText())
                : value.valueStream().map(JsonNode::asText).toList();
    }

    /** A copy in which the field has these values. Without values, the field stays as it is. */
    public RuleJson with(String name, List<String> values) {
        ObjectNode copy = fields.deepCopy();
        if (values.size() == 1) {
            copy.put(name, values.get(0));
        } else if (values.size() > 1) {
            values.forEach(copy.putArray(name)::add);
        }
        return new RuleJson(copy);
    }

    /** A copy that lacks these fields. */
    public RuleJson without(List<String> names) {
        return new RuleJson(fields.deepCopy().remove(names));
    }

    /**
     * A copy with a field NAME for each option {@code --NAME} that the user has given, among {@code names}. The options
     * {@code --principal} and {@code --except} also take a list such as {@code User:a,User:b}, as {@link #describe} prints it.
     */
    public RuleJson withOptions(CommandCall call, List<String> names) {
        return withValues(names, name -> call.options("--" + name));
    }

    /** As {@link #withOptions(CommandCall, List)}, with the options that a rule has in the file of {@code state:apply}. */
    public RuleJson withOptions(StateValue rule, List<String> names) {
        return withValues(names, name -> rule.get(name).map(StateValue::texts).orElse(List.of()));
    }

    /** As {@link #withOptions(CommandCall, List)}, with a function that gives the typed values of each name. */
    public RuleJson withValues(List<String> names, Function<String, List<String>> options) {
        RuleJson all = this;
        for (String name : names) {
            List<String> typed = options.apply(name);
            all = all.with(
                    name,
                    ClientSelector.OF_PRINCIPALS.contains(name)
                            ? typed.stream()
                                    .flatMap(list -> Names.splitPrincipals(list).stream())
                                    .toList()
                            : typed);
        }
        return all;
    }

    /** These fields in a line, such as {@code topic=a,b client=c}; {@code all} if the rule has none of them. */
    public String describe(List<String> names) {
        return names.stream()
                .filter(fields::has)
                .map(name -> name + "=" + String.join(",", texts(name)))
                .reduce((one, other) -> one + " " + other)
                .orElse("all");
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
