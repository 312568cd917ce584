package io.gregor.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text files of the source tree, by their paths from its root. Immutable. */
final class Project {
    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    static final Path DISTRIBUTION = ROOT.resolve("launcher/target/gregor");

    /** Other modules build into {@code target} while these tests run. */
    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", "__pycache__", ".git", ".idea");

    /** The home of {@code launcher/run}, and files of earlier releases, which never change. */
    private static final Set<String> NOT_OF_THIS_BUILD = Set.of("run", "itest/src/test/resources/released");

    private static final Pattern BINARY = Pattern.compile(".*\\.(jar|zip|gz|xz|png|p12|jks|der|bin)");
    private static final Pattern PRODUCT =
            Pattern.compile("(bundles|launcher|sdk/rules)/(.*/)?src/main/java/.*\\.java");
    private static final List<String> FILES = filesIn(ROOT).toList();

    private Project() {}

    static List<String> files() {
        return FILES;
    }

    static List<String> filesEndingIn(String suffix) {
        return FILES.stream().filter(file -> file.endsWith(suffix)).toList();
    }

    /** The Java sources of what the distribution ships. */
    static List<String> productSources() {
        return FILES.stream()
                .filter(PRODUCT.asMatchPredicate())
                .filter(file -> !file.endsWith("/package-info.java"))
                .toList();
    }

    /** The simple names of all top-level classes, tests included. */
    static List<String> classNames() {
        return filesEndingIn(".java").stream().map(Project::className).toList();
    }

    static String className(String source) {
        return source.substring(source.lastIndexOf('/') + 1, source.length() - ".java".length());
    }

    /**
     * Replaces bytes that are not UTF-8. A listed file that has gone since is empty: the tests of other modules run
     * meanwhile, and a JVM that attaches to another leaves a file in its module's folder for a moment.
     */
    static String read(String file) {
        try {
            return new String(Files.readAllBytes(ROOT.resolve(file)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            if (e instanceof NoSuchFileException && FILES.contains(file)) {
                return "";
            }
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> filesIn(Path path) {
        String file = ROOT.relativize(path).toString();
        boolean isLeftOut = NOT_SOURCES.contains(path.getFileName().toString()) || NOT_OF_THIS_BUILD.contains(file);
        if (isLeftOut && !path.equals(ROOT)) {
            return Stream.empty();
        }
        if (!Files.isDirectory(path)) {
            return Files.isRegularFile(path) && !BINARY.matcher(file).matches() ? Stream.of(file) : Stream.empty();
        }
        try (Stream<Path> children = Files.list(path)) {
            return children.sorted().toList().stream().flatMap(Project::filesIn);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
