package io.gregor.shared.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.api.shell.CommandCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.kafka.common.config.ConfigException;

/** A rule as a setting stores it: an object of texts and arrays of texts. Mistakes are IllegalArgumentExceptions for the user. Immutable. */
public record RuleJson(ObjectNode fields) {
    public static final RuleJson EMPTY = new RuleJson(JsonNodeFactory.instance.objectNode());

    public static RuleJson parse(String text) {
        try {
            return of(new ObjectMapper().readTree(text));
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException("a rule must be JSON: " + malformed.getOriginalMessage(), malformed);
        }
    }

    /** Makes a rule of each setting, from its name and JSON, in the order of the names. A mistake is a ConfigException with its key. */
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

    public static RuleJson of(JsonNode node) {
        if (node instanceof ObjectNode object) {
            return new RuleJson(object);
        }
        throw new IllegalArgumentException("a rule must be an object of JSON, as the plugin's commands write it");
    }

    public static String checkName(String name) {
        if (!name.matches("[a-z0-9-]{1,60}")) {
            throw new IllegalArgumentException(
                    "name=" + name + " must have up to 60 lower-case letters, digits and dashes");
        }
        return name;
    }

    /** Refuses other fields, since a mistyped one would widen the rule. */
    public RuleJson only(List<String> known) {
        fields.forEachEntry((name, value) -> {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("field=" + name + " must be one of " + known);
            }
        });
        return this;
    }

    public String text(String name, String otherwise) {
        return fields.path(name).asText(otherwise);
    }

    public List<String> texts(String name) {
        JsonNode value = fields.path(name);
        return value.isValueNode()
                ? List.of(value.asText())
                : value.valueStream().map(JsonNode::asText).toList();
    }

    /** Unchanged if there are no values. */
    public RuleJson with(String name, List<String> values) {
        ObjectNode copy = fields.deepCopy();
        if (values.size() == 1) {
            copy.put(name, values.get(0));
        } else if (values.size() > 1) {
            values.forEach(copy.putArray(name)::add);
        }
        return new RuleJson(copy);
    }

    /** With those options of a command that were given. */
    public RuleJson withOptions(CommandCall call, List<String> names) {
        RuleJson all = this;
        for (String name : names) {
            all = all.with(name, call.options("--" + name));
        }
        return all;
    }

    /** Some fields in a line; {@code all} if it has none of them. */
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
