package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code launcher/run} builds. It runs in a tree with the real root pom, in which Maven and the node do nothing. */
class RunScriptTest {
    private static final FileTime EDITED = FileTime.fromMillis(1_000_000);
    private static final FileTime BUILT = FileTime.fromMillis(2_000_000);
    private static final FileTime EDITED_AGAIN = FileTime.fromMillis(3_000_000);

    @TempDir
    Path tree;

    @BeforeEach
    void makeABuiltTree() throws IOException {
        Files.copy(Path.of("../pom.xml"), tree.resolve("pom.xml"));
        for (String module : inPom("module")) {
            create(module + "/src/main/Source.java");
            create(module + "/src/test/SourceTest.java");
        }
        Files.copy(Path.of("run"), tree.resolve("launcher/run"));
        create("path/mvn");
        create("launcher/target/gregor/bin/gregor");
        create("launcher/target/gregor-0.1.0.tar.gz");
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, EDITED);
            }
        }
        Files.setLastModifiedTime(
                create("launcher/target/gregor-" + inPom("version").get(0) + ".tar.gz"), BUILT);
    }

    @Test
    void buildsAfterAnEditInAnyModule() throws Exception {
        assertThat(inPom("module")).contains("bundles/base/shared", "launcher/tools");
        for (String module : inPom("module")) {
            Path source = Files.setLastModifiedTime(tree.resolve(module + "/src/main/Source.java"), EDITED_AGAIN);

            assertThat(run()).as(module).contains("building Gregor");
            Files.setLastModifiedTime(source, EDITED);
        }
    }

    @Test
    void buildsAfterASourceIsDeleted() throws Exception {
        Files.delete(tree.resolve("launcher/src/main/Source.java"));

        assertThat(run()).contains("building Gregor");
    }

    @Test
    void neitherAnEditedTestNorAnOlderArchiveCausesABuild() throws Exception {
        Files.setLastModifiedTime(tree.resolve("launcher/src/test/SourceTest.java"), EDITED_AGAIN);

        assertThat(run()).isEmpty();
    }

    private List<String> inPom(String element) throws IOException {
        return Pattern.compile("<" + element + ">([^<]+)<")
                .matcher(Files.readString(tree.resolve("pom.xml")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private Path create(String name) throws IOException {
        Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/sh\n").toFile().setExecutable(true))
                .isTrue();
        return file;
    }

    private String run() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", tree + "/launcher/run").redirectErrorStream(true);
        builder.environment().put("PATH", tree + "/path:" + System.getenv("PATH"));
        Process script = builder.start();
        String output = new String(script.getInputStream().readAllBytes(), UTF_8);
        assertThat(script.waitFor()).as(output).isZero();
        return output;
    }
}
