package io.gregor.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
    @TempDir
    Path folder;

    @Test
    void editorsFilesAndBrokenLinksAreNoChange() throws IOException {
        FileTree tree = new FileTree(List.of(folder, folder.resolve("missing")));
        Path source = Files.writeString(folder.resolve("A.java"), "a");
        Map<Path, Long> before = tree.checksums();
        Files.writeString(folder.resolve(".A.java.swp"), "b");
        Files.writeString(folder.resolve("A.java~"), "b");
        Files.createSymbolicLink(folder.resolve("loop"), folder);
        Files.createSymbolicLink(folder.resolve("dangling"), Path.of("nowhere"));

        assertThat(tree.checksums()).isEqualTo(before);
        Files.writeString(source, "b");
        assertThat(tree.checksums()).isNotEqualTo(before);
    }

    @Test
    void onlyTheUserAndAPrivateGroupMayWrite() throws IOException {
        int uid = LocalUser.ofThisProcess().uid();
        int gid = (Integer) Files.getAttribute(folder, "unix:gid");
        List<Path> paths = List.of(
                folder.resolve("deleted"),
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxr-x")));

        new LocalUser(uid, gid, true).requireSoleWriter(paths);
        for (LocalUser other : List.of(
                new LocalUser(uid, gid, false), new LocalUser(uid, gid + 1, true), new LocalUser(uid + 1, gid, true))) {
            assertThatThrownBy(() -> other.requireSoleWriter(paths))
                    .hasMessageStartingWith("other users can change path=" + folder + ";");
        }
    }

    @Test
    void takesTheNewestJarWithClasses() throws IOException {
        MavenProject project = new MavenProject(folder);
        assertThatThrownBy(project::newestJar).hasMessageContaining("has left no jar");
        Files.createDirectory(project.target());
        List<String> names = List.of("a-1.jar", "a-2.jar", "a-2-sources.jar", "a-2-tests.jar");
        for (String name : names) {
            Files.createFile(project.target().resolve(name)).toFile().setLastModified(10_000L * names.indexOf(name));
        }

        assertThat(project.newestJar()).hasFileName("a-2.jar");
    }
}
