package io.gregor.shared.properties;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directory that holds the jars of plugins. Immutable.
 *
 * @param folder {@code <home>/deploy}
 */
public record DeployFolder(Path folder) {
    /** The deploy directory of the node with this home. */
    public static DeployFolder of(Path home) {
        return new DeployFolder(home.resolve("deploy"));
    }

    /** Whether a directory of this name in it is a plugin. Hidden ones may be in the making, or belong to a volume. */
    public static boolean isPluginFolder(String name) {
        return !name.startsWith(".") && !name.endsWith(".removed") && !name.equals("lost+found");
    }

    /** Lists the plugins for an error message: {@code /srv/gregor/deploy has a.jar, b/}. Reads the disk. */
    public String content() {
        List<String> names = plugins().stream()
                .map(plugin -> plugin.getFileName() + (Files.isDirectory(plugin) ? "/" : ""))
                .toList();
        return folder + (names.isEmpty() ? " has no jar" : " has " + String.join(", ", names));
    }

    /** The jars and the folders that are plugins, sorted. Reads the disk. */
    public List<Path> plugins() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> Files.isDirectory(file)
                            ? isPluginFolder(String.valueOf(file.getFileName()))
                            : file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
