package io.gregor.shared.journal;

import java.util.List;
import java.util.Map;

/**
 * A client's change with the subjects that the shell's command for it has in the journal. Immutable.
 *
 * @param topic empty unless it is about a topic
 * @param pluginsBefore the topic's settings of plugins, secrets included, by which the plugins judge the change
 * @param uncovered their verdict
 */
public record MadeChange(
        String topic,
        Map<String, String> before,
        Map<String, String> after,
        Map<String, String> pluginsBefore,
        Map<String, String> pluginsAfter,
        List<String> uncovered) {
    MadeChange(String topic, Map<String, String> before, Map<String, String> after) {
        this(topic, before, after, Map.of(), Map.of(), List.of());
    }

    /** The first part of its subjects, such as {@code quota}. */
    String kind() {
        return (after.isEmpty() ? before : after).keySet().iterator().next().split("/", 2)[0];
    }

    public boolean isOfPluginsKeys() {
        return !pluginsBefore.equals(pluginsAfter);
    }

    public MadeChange uncovering(List<String> lines) {
        return new MadeChange(topic, before, after, pluginsBefore, pluginsAfter, lines);
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return before + " -> " + after;
    }
}
