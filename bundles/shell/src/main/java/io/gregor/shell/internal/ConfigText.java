package io.gregor.shell.internal;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Formats settings for {@code config:show}: the effective value, its origin, and why a stored value is not applied.
 * Immutable.
 *
 * @param current a snapshot of the settings
 * @param notApplied the stored keys that are not applied, each with the reason
 * @param tried the keys that a rollout tries on this node
 */
public record ConfigText(CurrentSettings current, Map<String, String> notApplied, Set<String> tried) {
    private static final String NONE = "-";

    /** All keys that are set somewhere. */
    public String all() {
        SortedSet<String> keys = current.setKeys();
        keys.addAll(tried);
        return table(keys);
    }

    /**
     * Shows the key with this name and its value in each layer, or else all keys that contain this text.
     *
     * @throws IllegalArgumentException if there are none
     */
    public String some(String text) {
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

    private String table(SortedSet<String> keys) {
        Table table = new Table("KEY", "VALUE", "FROM", "NOT APPLIED");
        for (String key : keys) {
            table.add(key, shown(key, current.value(key)), origin(key), note(key));
        }
        return table.draw();
    }

    private String origin(String key) {
        return tried.contains(key) && !current.ofNode().containsKey(key)
                ? "on trial, see rollout:show"
                : current.origin(key);
    }

    private String note(String key) {
        String reason = notApplied.get(key);
        return reason == null ? "" : reason;
    }

    private String details(String key) {
        StringBuilder out = new StringBuilder();
        line(out, "key", key);
        line(out, "value", shown(key, current.value(key)));
        line(out, "from", origin(key));
        line(out, "this node", shown(key, Optional.ofNullable(current.ofNode().get(key))));
        line(
                out,
                "all nodes",
                shown(key, Optional.ofNullable(current.ofCluster().get(key))));
        line(out, "at start", shown(key, current.fixedValue(key)));
        if (notApplied.containsKey(key)) {
            line(out, "not applied", note(key));
        }
        String about = current.documentation(key);
        if (!about.isEmpty()) {
            line(out, "about", about.replaceAll("<[^>]+>", ""));
        }
        return out.toString().stripTrailing();
    }

    private static String shown(String key, Optional<String> value) {
        return value.map(text -> CurrentSettings.shown(key, text)).orElse(NONE);
    }

    private static void line(StringBuilder out, String name, String value) {
        out.append(String.format("%-11s  %s%n", name, value));
    }
}
