package io.gregor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.architecture.Page.Piece;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every link within the project leads somewhere: those of the pages, and the pages that messages and comments name. */
class DocsLinksTest {
    private static final Pattern EXTERNAL = Pattern.compile("[a-z]+:.*");
    private static final Pattern PATH = Pattern.compile("(docs/[\\w/-]+\\.md(?:#[\\w-]+)?)");

    private final Map<Path, Set<String>> anchorsByPage = new HashMap<>();
    private final Findings findings = new Findings();

    @Test
    void linksOfPagesResolve() {
        List<String> pages = Project.filesEndingIn(".md");
        for (String file : pages) {
            for (Piece link : Page.read(file).links()) {
                if (!EXTERNAL.matcher(link.text()).matches()) {
                    follow(file, link, Project.ROOT.resolve(file));
                }
            }
        }

        assertThat(pages).contains("README.md");
        findings.assertNone("these links lead nowhere");
    }

    @Test
    void pagesThatSourcesAndScriptsNameExist() {
        int named = 0;
        for (String file : Project.files()) {
            for (Piece path : Page.find(PATH, file.endsWith(".md") ? "" : Project.read(file))) {
                follow(file, path, Project.ROOT.resolve("README.md"));
                named++;
            }
        }

        assertThat(named).isPositive();
        findings.assertNone("these pages or headings do not exist");
    }

    @Test
    void indexNamesEachDecision() {
        String index = Project.read("docs/decisions/README.md");

        assertThat(Project.filesEndingIn(".md"))
                .filteredOn(file -> file.matches("docs/decisions/\\d.*"))
                .isNotEmpty()
                .filteredOn(file -> !index.contains("(" + Path.of(file).getFileName() + ")"))
                .as("decisions that are missing in docs/decisions/README.md")
                .isEmpty();
    }

    /** @param from the page that the link is relative to */
    private void follow(String file, Piece link, Path from) {
        String[] parts = link.text().split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        if (!target.startsWith(Project.ROOT) || !Files.exists(target)) {
            findings.add(file, link.line(), "no file " + link.text());
        } else if (parts.length == 2 && !anchors(target).contains(parts[1])) {
            findings.add(file, link.line(), "no heading " + link.text() + "; it has " + new TreeSet<>(anchors(target)));
        }
    }

    private Set<String> anchors(Path page) {
        return anchorsByPage.computeIfAbsent(
                page,
                path -> Files.isRegularFile(path) ? Page.read(path.toString()).anchors() : Set.of());
    }
}
