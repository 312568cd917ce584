package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.State;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Time;

/**
 * The source files that were saved or deleted, and are not handled yet. They are compiled one at a time, while the deployer
 * goes on with its other work. Many editors save by renaming or deleting the file first, so a missing file counts as
 * deleted only after a while. A deletion also waits until the other files are compiled, because one of them may be the same
 * plugin under a new name. Owned by the deployer thread.
 */
final class PendingSources {
    static final long MISSING_MS = 2_000;

    private final Time time;
    private final Predicate<Path> compileAhead;
    private final Map<Path, PluginBundle> oldestFirst = new LinkedHashMap<>();
    private final Map<Path, Long> missingSinceMs = new HashMap<>();

    /** The predicate has a file compiled in the background, and tells whether that is over. */
    PendingSources(Time time, Predicate<Path> compileAhead) {
        this.time = time;
        this.compileAhead = compileAhead;
    }

    void add(Path file) {
        oldestFirst.computeIfAbsent(
                file, first -> PluginBundle.ofFile(file, State.WAITING, "it is being compiled", time.milliseconds()));
    }

    void remove(Path file) {
        oldestFirst.remove(file);
        missingSinceMs.remove(file);
    }

    Set<Path> all() {
        return Set.copyOf(oldestFirst.keySet());
    }

    boolean isEmpty() {
        return oldestFirst.isEmpty();
    }

    /** The files that wait for the compiler, for the plugin list. */
    List<PluginBundle> shown() {
        return oldestFirst.values().stream()
                .filter(one -> !missingSinceMs.containsKey(one.file()))
                .toList();
    }

    /** Passes the oldest file to {@code compiled} once it is ready. If none waits, passes those that stay missing to {@code deleted}. */
    void poll(Consumer<Path> compiled, Consumer<Path> deleted) {
        long nowMs = time.hiResClockMs();
        List<Path> present = oldestFirst.keySet().stream().filter(Files::exists).toList();
        oldestFirst.keySet().forEach(file -> missingSinceMs.putIfAbsent(file, nowMs));
        present.forEach(missingSinceMs::remove);
        if (present.isEmpty()) {
            Map.copyOf(missingSinceMs).forEach((file, sinceMs) -> {
                if (nowMs - sinceMs >= MISSING_MS) {
                    remove(file);
                    deleted.accept(file);
                }
            });
        } else if (compileAhead.test(present.get(0))) {
            remove(present.get(0));
            compiled.accept(present.get(0));
        }
    }
}
