package io.gregor.shared.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskAccessTest {
    @TempDir
    Path directory;

    @Test
    void theProbeLeavesNothingBehind() {
        DiskAccess.requireWritable(directory.resolve("new"));

        assertThat(directory.resolve("new")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "No space left on device,disk is full",
        "Disk quota exceeded,disk is full",
        "Read-only file system,file system is read-only",
        "Input/output error,storage cannot be used"
    })
    void namesTheCauseOfAWrappedError(String reason, String expected) {
        assertThat(DiskAccess.explain(directory, new UncheckedIOException("wrapped", new IOException(reason))))
                .hasMessageStartingWith(expected + ": path=" + directory);
    }

    @Test
    void namesTheOwnerOfAFileThatIsDenied() throws IOException {
        Path file = Files.createFile(directory.resolve("0.log"));

        for (IOException fault : List.of(
                new AccessDeniedException(file.toString()), new FileNotFoundException(file + " (Permission denied)"))) {
            assertThat(DiskAccess.explain(directory, fault))
                    .hasMessageContainingAll(
                            "path=" + file + " owner=" + Files.getOwner(file).getName(), "chown");
        }
    }

    @Test
    void namesTheDirectoryThatDeniesANewFile() {
        assertThat(DiskAccess.explain(directory, new AccessDeniedException(directory + "/a/b")))
                .hasMessageStartingWith("permission denied: path=" + directory + " owner=");
    }

    @Test
    void namesAFileThatOnlyLooksLikeASegment() throws IOException {
        Path file = Files.createFile(directory.resolve("dump.log"));

        assertThatThrownBy(() -> DiskAccess.requireUsableLog(directory))
                .hasMessageContainingAll("file=" + file, "move it");
    }
}
