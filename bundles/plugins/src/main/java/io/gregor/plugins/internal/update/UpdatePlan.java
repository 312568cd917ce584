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
import org.jspecify.annotations.Nullable;

/**
 * The parts that differ between two releases, and how each can change. Immutable.
 *
 * @param changes what users notice least comes first
 * @param files the parts of the new release
 */
record UpdatePlan(List<Change> changes, Map<String, Path> files) {
    private static final String OWN = "io.gregor.";

    /** For the parts that are no {@link StatefulBundle}, by the beginning of their name; the first match counts. */
    private static final List<Change> WAYS = List.of(
            new Change(OWN + "handlers-", Way.LIVE, "none"),
            new Change(OWN + "security-", Way.LIVE, "none; open connections keep the previous version"),
            new Change(OWN + "quotas", Way.SHORT_WAIT, "throttled connections are released; their rates stay"),
            new Change(OWN + "telemetry", Way.SHORT_WAIT, "clients subscribe anew"),
            new Change(OWN + "cluster", Way.SHORT_WAIT, "calls between nodes fail for a moment"),
            new Change(OWN + "http", Way.SHORT_WAIT, "the HTTP port closes for a moment"),
            new Change(OWN + "prometheus", Way.SHORT_WAIT, "/metrics is missing for a moment"),
            new Change(OWN + "console", Way.SHORT_WAIT, "its users are logged out"),
            new Change(OWN + "shell", Way.SHORT_WAIT, "its socket closes for a moment"),
            new Change(OWN + "engine", Way.RESTART, "all bundles use its classes"),
            new Change(OWN + "api", Way.RESTART, "all bundles use its classes"),
            new Change(OWN + "internal-api", Way.RESTART, "all bundles use its classes"),
            new Change(OWN, Way.RESTART, "it cannot hand over its state"));

    static UpdatePlan between(Distribution running, Distribution next) throws RefusedChangeException, IOException {
        Map<String, Path> before = running.parts();
        Map<String, Path> after = next.parts();
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<Change> changes = new ArrayList<>();
        for (String name : names) {
            Change change = compare(name, running, before.get(name), next, after.get(name));
            if (change != null) {
                changes.add(change);
            }
        }
        changes.sort(Comparator.comparing(Change::way));
        return new UpdatePlan(List.copyOf(changes), after);
    }

    private static @Nullable Change compare(
            String name, Distribution running, @Nullable Path before, Distribution next, @Nullable Path after)
            throws IOException {
        if (before == null || after == null) {
            return new Change(name, Way.RESTART, before == null ? "it is new" : "it is gone");
        }
        if (!running.folderOf(before).equals(next.folderOf(after))) {
            return new Change(name, Way.RESTART, "its start level changes");
        }
        if (SameCode.isIn(before, after)) {
            return null;
        }
        return StatefulBundle.of(name)
                .map(stateful -> new Change(name, Way.SHORT_WAIT, stateful.effect()))
                .or(() -> WAYS.stream()
                        .filter(rule -> name.startsWith(rule.part()))
                        .map(rule -> new Change(name, rule.way(), rule.effect()))
                        .findFirst())
                .orElseGet(() -> new Change(name, Way.RESTART, "it starts or carries the bundles"));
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
