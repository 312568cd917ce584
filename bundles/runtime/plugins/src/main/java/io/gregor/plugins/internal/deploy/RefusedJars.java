package io.gregor.plugins.internal.deploy;

import io.gregor.internal.resident.plugins.PluginsState.Refusal;
import io.gregor.internal.resident.plugins.PluginsState.Unaccepted;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the jars that are incomplete or were refused before installation. A refused jar is checked again when its
 * owner or mode changes. That needs polling, because FileInstall does not report such changes. Owned by the deployer
 * thread.
 */
final class RefusedJars {
    /** An incomplete jar that does not change for this long is refused. */
    private static final long INCOMPLETE_LIMIT_MS = 10_000;

    private final JarIntake intake;
    private final Map<Path, Refused> refused = new LinkedHashMap<>();
    private final Map<Path, Long> incomplete = new HashMap<>();

    RefusedJars(JarIntake intake) {
        this.intake = intake;
    }

    /** Records a jar that is still being written. */
    void incomplete(Path file, long nowMs) {
        incomplete.put(file, nowMs);
    }

    /** Records a refused jar with its current owner and mode. */
    void add(Path file, PluginBundle shown) {
        incomplete.remove(file);
        refused.put(file, new Refused(shown, intake.permissions(file)));
    }

    /** Forgets a jar that was deleted or accepted. */
    void remove(Path file) {
        incomplete.remove(file);
        refused.remove(file);
    }

    /** The refused jars, for the plugin list. */
    Collection<PluginBundle> shown() {
        return refused.values().stream().map(Refused::shown).toList();
    }

    boolean isEmpty() {
        return refused.isEmpty() && incomplete.isEmpty();
    }

    /** The jars whose owner or mode has changed since they were refused. */
    List<Path> changed() {
        List<Path> found = new ArrayList<>();
        refused.forEach((file, one) -> {
            if (!one.permissions().equals(intake.permissions(file))) {
                found.add(file);
            }
        });
        return found;
    }

    /** Removes and returns the jars that have been incomplete for too long. */
    List<Path> expireIncomplete(long nowMs) {
        List<Path> found = new ArrayList<>();
        incomplete.forEach((file, sinceMs) -> {
            if (nowMs - sinceMs >= INCOMPLETE_LIMIT_MS) {
                found.add(file);
            }
        });
        found.forEach(incomplete::remove);
        return found;
    }

    /** For the next deployer, together with these folders. */
    Unaccepted snapshot(Set<Path> settling) {
        Map<Path, Refusal> refusals = new LinkedHashMap<>();
        refused.forEach((file, one) ->
                refusals.put(file, new Refusal(one.shown().reason(), one.shown().sinceMs(), one.permissions())));
        return new Unaccepted(refusals, Map.copyOf(incomplete), settling);
    }

    /** Replaces all jars. */
    void restore(Unaccepted left) {
        refused.clear();
        left.refused()
                .forEach((file, one) -> refused.put(
                        file, new Refused(PluginBundle.refused(file, one.reason(), one.sinceMs()), one.permissions())));
        incomplete.clear();
        incomplete.putAll(left.incomplete());
    }

    private record Refused(PluginBundle shown, String permissions) {}
}
