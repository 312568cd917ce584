package io.gregor.shell.internal.config;

import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.output.Table;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Formats settings for {@code config:show}: the effective value, its origin, and why a stored value is not applied.
 * Immutable.
 *
 * @param current a snapshot of the settings
 * @param notApplied the stored keys that are not applied, each with the reason
 * @param tried the keys that a rollout tries on this node
 * @param isRequested whether to show the value of a plugin's key; passwords and provided values stay hidden
 */
public record ConfigText(
        CurrentSettings current, Map<String, String> notApplied, Set<String> tried, Predicate<String> isRequested) {
    private static final int LABEL_WIDTH = 11;

    /** All keys that are set somewhere. */
    public Table all() {
        SortedSet<String> keys = current.setKeys();
        keys.addAll(tried);
        return table(keys);
    }

    /**
     * Shows the key with this name and its value in each layer, or else all keys that contain this text.
     *
     * @throws IllegalArgumentException if there are none
     */
    public Output some(String text) {
        SortedSet<String> keys = new TreeSet<>(current.keys());
        if (keys.contains(text)) {
            return details(text);
        }
        keys.removeIf(key -> !key.contains(text));
        if (keys.isEmpty()) {
            throw new IllegalArgumentException(
                    "no key=" + text + ", and none with this in its name: config:show lists those that are set");
        }
        return table(keys);
    }

    private Table table(SortedSet<String> keys) {
        Table table = new Table("KEY", "VALUE", "FROM", "NOT APPLIED");
        for (String key : keys) {
            table.add(key, shown(key, current.value(key)), origin(key), note(key));
        }
        return table.inField("settings");
    }

    private String origin(String key) {
        return tried.contains(key) && !current.ofNode().containsKey(key)
                ? "on trial, see rollout:show"
                : current.origin(key);
    }

    private Cell note(String key) {
        return Cell.orBlank(notApplied.getOrDefault(key, ""));
    }

    private Details details(String key) {
        String about = current.documentation(key).replaceAll("<[^>]+>", "");
        Details details = new Details(LABEL_WIDTH)
                .add("key", "key", key)
                .add("value", "value", shown(key, current.value(key)))
                .add("from", "from", origin(key))
                .add(
                        "this node",
                        "thisNode",
                        shown(key, Optional.ofNullable(current.ofNode().get(key))))
                .add(
                        "all nodes",
                        "allNodes",
                        shown(key, Optional.ofNullable(current.ofCluster().get(key))))
                .add("at start", "atStart", shown(key, current.fixedValue(key)))
                .with("notApplied", note(key))
                .with("about", Cell.orNone(about));
        current.plugins()
                .type(key)
                .ifPresent(type -> details.line("type", type.name().toLowerCase(Locale.ROOT)));
        if (notApplied.containsKey(key)) {
            details.line("not applied", note(key).text());
        }
        return about.isEmpty() ? details : details.print("about        " + about);
    }

    private Cell shown(String key, Optional<String> value) {
        boolean isRevealed = isRequested.test(key) && !current.plugins().isPassword(key);
        return Cell.of(value.map(text -> isRevealed ? text : current.plugins().shown(key, text))
                .orElse(null));
    }
}
