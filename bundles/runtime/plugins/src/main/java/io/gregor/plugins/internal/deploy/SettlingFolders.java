package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.jar.PluginFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The folders that have changed and may still be being copied or deleted. Unlike a jar, a folder does not tell whether
 * it is complete, so it is taken once it has been left alone for a while. Owned by the deployer thread.
 */
final class SettlingFolders {
    static final long QUIET_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<Path, Seen> folders = new TreeMap<>();

    private record Seen(String stamp, long atNs) {}

    /** Starts the folder's quiet time, unless it runs already. */
    void add(Path folder, long nowNs) {
        folders.putIfAbsent(folder, new Seen(PluginFolder.stamp(folder), nowNs));
    }

    void remove(Path folder) {
        folders.remove(folder);
    }

    Set<Path> all() {
        return Set.copyOf(folders.keySet());
    }

    /** Replaces all folders, and starts their quiet time anew. */
    void restore(Set<Path> left, long nowNs) {
        folders.clear();
        left.forEach(folder -> add(folder, nowNs));
    }

    boolean isEmpty() {
        return folders.isEmpty();
    }

    /** Removes and returns the folders that have not changed during the quiet time. */
    List<Path> settled(long nowNs) {
        List<Path> settled = new ArrayList<>();
        Map.copyOf(folders).forEach((folder, seen) -> {
            if (!seen.stamp().equals(PluginFolder.stamp(folder))) {
                folders.remove(folder);
                add(folder, nowNs);
            } else if (nowNs - seen.atNs() >= QUIET_NS) {
                folders.remove(folder);
                settled.add(folder);
            }
        });
        return settled;
    }
}
