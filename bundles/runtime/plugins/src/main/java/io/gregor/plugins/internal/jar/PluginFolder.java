package io.gregor.plugins.internal.jar;

import static io.gregor.shared.properties.PluginFiles.content;
import static io.gregor.shared.properties.PluginFiles.files;

import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Lists and copies a folder of jars, at any depth and through symbolic links. Any thread. */
public final class PluginFolder {
    private PluginFolder() {}

    /** The folder itself, so that its files override those in the jars, and then its jars. For a jar, that jar. */
    public static List<Path> classPath(Path folder) throws IOException {
        return Stream.concat(Stream.of(folder), files(folder).stream().filter(PluginFolder::isJar))
                .distinct()
                .toList();
    }

    static boolean isJar(Path file) {
        return file.toString().endsWith(".jar");
    }

    /** Copies a jar or the {@link PluginFiles#files} of a folder durably, for their owner only. */
    public static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            write(to.resolve(from.relativize(file)), Files.readAllBytes(file));
        }
        for (Path made : content(to)) {
            Utils.flushFileIfExists(made);
        }
    }

    /** Writes a new file and its directories for their owner only, whatever the umask is. */
    public static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()), mode("rwx------"));
        Files.write(Files.createFile(file, mode("rw-------")), content);
    }

    /** Creates {@code deploy/} if it is missing, with a mode that the node accepts whatever the umask is. */
    public static Path createDeploy(Path directory) throws IOException {
        return Files.notExists(directory) ? Files.createDirectories(directory, mode("rwxr-xr-x")) : directory;
    }

    private static FileAttribute<?> mode(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }

    /** An unused name beside a jar or folder in {@code deploy/}, under which the node ignores it. */
    public static Path removedName(Path plugin) {
        Path free = plugin;
        for (int n = 1; Files.exists(free, LinkOption.NOFOLLOW_LINKS); n++) {
            free = plugin.resolveSibling(plugin.getFileName() + "." + n + ".removed");
        }
        return free;
    }

    /** The files to which removals have renamed a plugin's file. */
    public static List<Path> removedCopies(Path plugin) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(String.valueOf(plugin.getFileName())) + "(\\.\\d+)?\\.removed");
        Path deploy = plugin.resolveSibling(".");
        if (!Files.isDirectory(deploy)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(deploy)) {
            return files.filter(file ->
                            name.matcher(String.valueOf(file.getFileName())).matches())
                    .toList();
        }
    }
}
