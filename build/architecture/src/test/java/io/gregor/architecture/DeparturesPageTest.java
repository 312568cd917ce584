package io.gregor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@code departures.md} complete: it names each class that deletes or cuts a log, and only tests that exist. */
class DeparturesPageTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern NAME = Pattern.compile("`([A-Z]\\w+)`");
    private static final Pattern DELETES = Pattern.compile("[.:](asyncDelete|truncateTo|truncateFully\\w*"
            + "|maybeIncrementLogStartOffset|deleteOldSegments|deleteLogSegmentData|replaceSegments"
            + "|replaceCurrentWithFutureLog|logDeleteDirName)\\b");

    /** It cuts only its own temporary file. */
    private static final String WITHOUT_A_LOG = "Replacements";

    @Test
    void namesEachClassThatDeletesOrCutsALog() throws IOException {
        List<String> deleting = new ArrayList<>();
        for (Path source : sources("bundles")) {
            if (source.toString().contains("/src/main/")
                    && DELETES.matcher(Files.readString(source)).find()) {
                deleting.add(className(source));
            }
        }
        deleting.remove(WITHOUT_A_LOG);

        assertThat(deleting).hasSizeGreaterThan(5).isSubsetOf(named());
    }

    @Test
    void namesOnlyClassesThatExist() throws IOException {
        List<String> existing = new ArrayList<>();
        for (String folder : List.of("bundles", "itest/src", "build/architecture/src")) {
            sources(folder).forEach(source -> existing.add(className(source)));
        }

        assertThat(named()).filteredOn(name -> !existing.contains(name)).isEmpty();
    }

    private static List<String> named() throws IOException {
        return NAME.matcher(Files.readString(ROOT.resolve("docs/departures.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Does not enter the folders that other modules are building into. */
    private static List<Path> sources(String folder) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(ROOT.resolve(folder))) {
            for (Path child : children.toList()) {
                String name = child.getFileName().toString();
                if (name.endsWith(".java")) {
                    found.add(child);
                } else if (Files.isDirectory(child) && !name.equals("target")) {
                    found.addAll(sources(folder + "/" + name));
                }
            }
        }
        return found;
    }

    private static String className(Path source) {
        return source.getFileName().toString().replace(".java", "");
    }
}
