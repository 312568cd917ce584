package io.gregor.internal.context;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The native libraries of one version of a plugin. The JVM gives a file to one class loader only, so every further one
 * loads a copy. Shared: any thread.
 */
public final class PluginLibraries {
    private static final Set<String> GIVEN = ConcurrentHashMap.newKeySet();

    private final Map<String, String> files = new ConcurrentHashMap<>();

    PluginLibraries() {}

    /** The file that the calling plugin can load for this one. The JVM reports what is wrong with a path. */
    public static String loadable(String file) {
        PluginContext caller = PluginContext.current();
        File library = new File(file);
        if (caller == null || !library.isAbsolute() || !library.isFile()) {
            return file;
        }
        try {
            return caller.libraries.files.computeIfAbsent(
                    library.getCanonicalPath(), real -> GIVEN.add(real) ? real : copy(Path.of(real)));
        } catch (IOException unreadable) {
            return file;
        }
    }

    /** The node's temporary directory is emptied at each start. */
    private static String copy(Path library) {
        try {
            return Files.copy(library, Files.createTempDirectory("library").resolve(library.getFileName()))
                    .toString();
        } catch (IOException fault) {
            throw new UnsatisfiedLinkError("native library cannot be copied: file=" + library + " reason=" + fault);
        }
    }
}
