package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parts that differ between two releases, and how each can change. Immutable.
 *
 * @param changes what users notice least comes first
 * @param files the parts of the new release
 */
record UpdatePlan(List<Change> changes, Map<String, Path> files, PluginPlan plugins) {
    UpdatePlan(List<Change> changes, Map<String, Path> files) {
        this(changes, files, PluginPlan.NONE);
    }

    static UpdatePlan between(Distribution running, Distribution next) throws RefusedChangeException, IOException {
        Map<String, Path> before = running.parts();
        Map<String, Path> after = next.parts();
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        RestartRule rule = new RestartRule(running, next);
        List<Change> changes = new ArrayList<>();
        for (String name : names) {
            Change change = rule.changeOf(name, before.get(name), after.get(name));
            if (change != null) {
                changes.add(change);
            }
        }
        changes.sort(Comparator.comparing(Change::way));
        return new UpdatePlan(List.copyOf(changes), after);
    }

    /** The plan for a node with these plugins. */
    UpdatePlan with(PluginPlan enabled) {
        return new UpdatePlan(changes, files, enabled);
    }

    /** The changes of the plugins, and then those of the release's own parts. */
    List<Change> shown() {
        return Stream.concat(plugins.changes(), changes.stream()).toList();
    }

    /** The new file of a part that is not gone. */
    Path file(Change change) {
        return Objects.requireNonNull(files.get(change.part()));
    }

    /** The parts that change in this way. */
    List<String> parts(Way way) {
        return changes.stream()
                .filter(change -> change.way() == way)
                .map(Change::part)
                .toList();
    }
}
