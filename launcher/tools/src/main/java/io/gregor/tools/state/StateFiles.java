package io.gregor.tools.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and reads the files that the arguments of a command name. Immutable. */
final class StateFiles {
    static final int MAX_FILES = 1_000;

    /** No hidden file is one, such as the configuration of a pipeline. */
    private static final Pattern IN_FOLDER = Pattern.compile("[^.].*\\.(?i:ya?ml|json)");

    private static final Pattern YAML = Pattern.compile("[^.].*\\.(?i:ya?ml)");

    private StateFiles() {}

    /** Reads each file once, or throws an {@link IllegalArgumentException} with one line for the user. */
    static List<StateFile> read(List<String> arguments) {
        Map<Path, StateFile> all = new LinkedHashMap<>();
        Map<Path, IllegalArgumentException> unreadable = new LinkedHashMap<>();
        Set<Path> maybeSchemas = new HashSet<>();
        long bytes = 0;
        for (String argument : arguments) {
            boolean isFolder = Files.isDirectory(Path.of(argument));
            for (String name : isFolder ? inFolder(argument) : List.of(argument)) {
                Path path = identity(Path.of(name));
                if (isFolder
                        && !YAML.matcher(String.valueOf(Path.of(name).getFileName()))
                                .matches()) {
                    maybeSchemas.add(path);
                }
                try {
                    StateFile file = all.computeIfAbsent(path, first -> StateFile.read(name));
                    bytes += file.content().length();
                } catch (IllegalArgumentException wrong) {
                    unreadable.put(path, wrong);
                }
                if (all.size() > MAX_FILES || (all.size() > 1 && bytes > StateFile.MAX_BYTES)) {
                    throw new IllegalArgumentException("one command takes at most files=" + MAX_FILES + " with bytes="
                            + StateFile.MAX_BYTES + " as JSON; apply them in parts");
                }
            }
        }
        // A JSON file in a folder is a schema if another file names it.
        maybeSchemas.retainAll(all.values().stream()
                .flatMap(StateFile::named)
                .map(StateFiles::identity)
                .collect(Collectors.toSet()));
        all.keySet().removeAll(maybeSchemas);
        unreadable.keySet().removeAll(maybeSchemas);
        if (!unreadable.isEmpty()) {
            throw unreadable.values().iterator().next();
        }
        arguments.stream()
                .map(Path::of)
                .filter(Files::isDirectory)
                .forEach(folder -> requireNoneBelow(folder, all.keySet()));
        return List.copyOf(all.values());
    }

    /** A file in a subfolder would be left out in silence, and {@code --prune} would remove what it has. */
    private static void requireNoneBelow(Path folder, Set<Path> read) {
        try (Stream<Path> below = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            below.filter(file -> !("/" + folder.relativize(file)).contains("/.") && isFile(file))
                    .filter(file -> !read.contains(identity(file)) && isStateFile(file))
                    .findFirst()
                    .ifPresent(file -> {
                        throw new IllegalArgumentException(
                                "file=" + file
                                        + " is in a subfolder, and would be left out; name its folder too, or name the files one by one");
                    });
        } catch (IOException | UncheckedIOException fault) {
            throw new IllegalArgumentException(
                    fault.getCause() instanceof FileSystemLoopException loop
                            ? "link=" + loop.getFile() + " leads back to its own folder; delete it"
                            : "folder=" + folder + " cannot be read: " + fault,
                    fault);
        }
    }

    /** A link that leads nowhere may have been a team's folder. */
    private static boolean isFile(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalArgumentException("link=" + path + " leads nowhere; correct or delete it");
        }
        return Files.isRegularFile(path);
    }

    /** JSON may also be a schema or a sample, so its keys decide. */
    private static boolean isStateFile(Path file) {
        String name = String.valueOf(file.getFileName());
        try {
            return YAML.matcher(name).matches()
                    || (IN_FOLDER.matcher(name).matches()
                            && StateFile.read(file.toString()).hasSection());
        } catch (IllegalArgumentException otherKind) {
            return false;
        }
    }

    /** Follows links in the folder's path. A link to a file is a file of its own, because its schemas lie beside the link. */
    private static Path identity(Path path) {
        Path absolute = path.toAbsolutePath();
        try {
            Path folder = absolute.getParent();
            return folder == null ? absolute : folder.toRealPath().resolve(absolute.getFileName());
        } catch (IOException missing) {
            return absolute.normalize();
        }
    }

    private static List<String> inFolder(String folder) {
        try (Stream<Path> entries = Files.list(Path.of(folder))) {
            List<String> names = entries.filter(path ->
                            IN_FOLDER.matcher(path.getFileName().toString()).matches() && !Files.isDirectory(path))
                    .map(Path::toString)
                    .sorted()
                    .toList();
            if (names.isEmpty()) {
                throw new IllegalArgumentException(
                        "folder=" + folder + " has no file that ends in .yaml, .yml or .json");
            }
            return names;
        } catch (IOException | UncheckedIOException fault) {
            throw new IllegalArgumentException("folder=" + folder + " cannot be read: " + fault, fault);
        }
    }
}
