package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists a folder of jars, at any depth and through symbolic links. Any thread. */
public final class PluginFolder {
    private PluginFolder() {}

    /** The folder and everything in it, sorted by path. For a file, that file. */
    static List<Path> content(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.sorted().toList();
        } catch (UncheckedIOException fault) {
            throw fault.getCause();
        }
    }

    /** The folder itself, so that its files override those in the jars, and then its jars. For a jar, that jar. */
    public static List<Path> classPath(Path folder) throws IOException {
        return Stream.concat(Stream.of(folder), files(folder).stream().filter(PluginFolder::isJar))
                .distinct()
                .toList();
    }

    static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    /** The files in the order of their paths, without hidden ones. For a file, that file. */
    static List<Path> files(Path folder) throws IOException {
        return content(folder).stream()
                .filter(Files::isRegularFile)
                .filter(file -> !("/" + folder.relativize(file)).contains("/."))
                .toList();
    }

    /** A text that differs after any file in the folder was added, written or removed. */
    public static String stamp(Path folder) {
        try {
            return content(folder).stream()
                    .map(Path::toFile)
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .collect(Collectors.joining("\n"));
        } catch (IOException fault) {
            return fault.toString();
        }
    }
}
