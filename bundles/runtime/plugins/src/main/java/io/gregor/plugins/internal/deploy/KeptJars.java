package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/**
 * The jars and folders that the deployer itself copied into {@code deploy/} after a trial. They already serve, so their file events
 * are ignored until the file changes. Owned by the deployer thread.
 */
final class KeptJars {
    private final Path directory;
    private final Map<Path, FileTime> changed;

    /** FileInstall reports no deletion of a file that it has never seen. */
    private final Set<Path> unreported = new HashSet<>();

    KeptJars(Path directory, Map<Path, FileTime> changed) {
        this.changed = changed;
        this.directory = directory;
    }

    /**
     * Writes the jar or folder durably, writable only by its owner, and a jar atomically. Other content under that name
     * may be an operator's only copy, so it stays as {@code *.removed}.
     */
    void put(Path content, Path file) throws IOException {
        Path part = directory.resolve("." + file.getFileName() + Uuid.randomUuid() + ".part");
        try {
            PluginFolder.copy(content, part);
            if (Files.exists(file) && (Files.isDirectory(file) || Files.isDirectory(part))) {
                Files.move(file, PluginFolder.removedName(file));
            } else if (Files.exists(file) && Files.mismatch(file, part) >= 0) {
                PluginFolder.copy(file, PluginFolder.removedName(file));
            }
            Utils.atomicMoveWithFallback(part, file);
            changed.put(file, changed(file));
            unreported.add(file);
        } finally {
            Utils.delete(part.toFile());
        }
    }

    /** Notes that FileInstall knows this file. */
    void reported(Path file) {
        unreported.remove(file);
    }

    boolean awaitsReport() {
        return !unreported.isEmpty();
    }

    /** Removes and returns the files that were deleted before FileInstall has seen them. */
    List<Path> vanished() {
        List<Path> gone = unreported.stream().filter(Files::notExists).toList();
        gone.forEach(unreported::remove);
        return gone;
    }

    /** Whether {@link #put} wrote this file and it is unchanged since. */
    boolean has(Path file) {
        FileTime put = changed.get(file);
        if (put == null) {
            return false;
        }
        try {
            if (put.equals(changed(file))) {
                return true;
            }
        } catch (IOException gone) {
            changed.remove(file);
            return false;
        }
        changed.remove(file);
        return false;
    }

    /** When the jar, or anything in the folder, was last created, changed or renamed. */
    static FileTime changed(Path file) throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (Path one : PluginFiles.content(file)) {
            times.add((FileTime) Files.getAttribute(one, "unix:ctime"));
        }
        return Collections.max(times);
    }
}
