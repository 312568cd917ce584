package io.gregor.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** Prepares the working files in a node's home. Owned by the main thread. */
final class HomeDirectory {
    /** About what the framework's cache and the native compression libraries take. */
    private static final int NEEDED_BYTES = 1024 * 1024;

    private static final String PLUGIN_COPIES = "plugins";

    private HomeDirectory() {}

    /**
     * Deletes the working files of the last run, and checks that there is room for new ones. Requires the home lock,
     * because a running node would still use them.
     *
     * @param keepAfter newer temporary files stay, because a Java agent of this process may have unpacked them
     * @throws StartRefusedException if the home is full or cannot be written
     */
    static void prepare(Path home, Instant keepAfter) {
        Path probe = home.resolve("run/probe");
        try {
            new FailureFile(home).delete();
            empty(home.resolve("run/cache"), Instant.MAX);
            empty(home.resolve("run/tmp"), keepAfter);
            try {
                Files.write(probe, new byte[NEEDED_BYTES]);
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException fault) {
            throw refusal(home, fault);
        }
    }

    static StartRefusedException refusal(Path home, IOException fault) {
        return new StartRefusedException(
                "home=" + home + " cannot be used: " + WriteFault.explain(fault) + ", or choose another --home", fault);
    }

    private static void empty(Path directory, Instant keepAfter) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        if (Files.isSymbolicLink(directory)) {
            return; // its target may be shared, as /tmp is
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (entry.endsWith(PLUGIN_COPIES)
                        || Files.getLastModifiedTime(entry, LinkOption.NOFOLLOW_LINKS)
                                .toInstant()
                                .isBefore(keepAfter)) {
                    delete(entry);
                }
            }
        }
    }

    static void delete(Path tree) throws IOException {
        if (!Files.exists(tree, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (UncheckedIOException unreadable) {
            throw new IOException(unreadable.getCause());
        }
    }
}
