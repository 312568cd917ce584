package io.gregor.plugins.internal.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Notices the changes of source files that FileInstall misses. It compares only length and time of modification, which
 * {@code cp -p} and reproducible archives keep, and an edit of one character keeps the length. Owned by the deployer thread.
 */
final class SourceStamps {
    private final Map<Path, Map<String, Object>> stamps = new HashMap<>();

    /** Call it before the file is read. */
    void note(Path file) {
        stamps.put(file, stamp(file));
    }

    /** Those of these files that have changed since they were noted, or since the last call. It forgets all others. */
    List<Path> changed(Set<Path> files) {
        stamps.keySet().retainAll(files);
        return files.stream().sorted().filter(this::hasChanged).toList();
    }

    private boolean hasChanged(Path file) {
        Map<String, Object> now = stamp(file);
        Map<String, Object> before = stamps.put(file, now);
        return before != null && !before.equals(now);
    }

    private static Map<String, Object> stamp(Path file) {
        try {
            return Files.readAttributes(file, "unix:ino,ctime");
        } catch (IOException missing) {
            return Map.of();
        }
    }
}
