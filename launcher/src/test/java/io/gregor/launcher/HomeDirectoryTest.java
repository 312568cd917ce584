package io.gregor.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeDirectoryTest {
    @TempDir
    Path home;

    @Test
    void aStartForgetsTheFilesAndTheFailureOfTheLastRun() throws IOException {
        Files.createDirectories(home.resolve("run/cache/bundle1/data"));
        Files.writeString(home.resolve("run/failure"), "no disk");

        HomeDirectory.prepare(home, Instant.MAX);

        assertThat(home.resolve("run/cache")).isEmptyDirectory();
        assertThat(home.resolve("run/tmp")).isEmptyDirectory();
        assertThat(home.resolve("run/failure")).doesNotExist();
    }

    @Test
    void whatAnAgentHasJustUnpackedStays() throws IOException {
        Path tmp = Files.createDirectories(home.resolve("run/tmp/plugins")).getParent();
        Files.createFile(tmp.resolve("agent.jar"));
        Files.setLastModifiedTime(Files.createFile(tmp.resolve("old.so")), FileTime.from(Instant.EPOCH));

        HomeDirectory.prepare(home, Instant.EPOCH.plusSeconds(60));

        assertThat(tmp.toFile().list()).containsExactly("agent.jar");
    }

    @Test
    void aFileInThePlaceOfADirectoryIsNamed() throws IOException {
        Path cache =
                Files.createFile(Files.createDirectories(home.resolve("run")).resolve("cache"));

        assertThatThrownBy(() -> HomeDirectory.prepare(home, Instant.MAX))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContainingAll("home=" + home, cache + " (Not a directory); move away", "--home");
    }

    @Test
    void eachCauseHasItsWayOut() {
        assertThat(HomeDirectory.refusal(home, new IOException("No space left on device")))
                .hasMessageContaining("No space left on device; free some space");
        assertThat(HomeDirectory.refusal(home, new FileSystemException("run", null, "Read-only file system")))
                .hasMessageContaining("run: Read-only file system; mount");
        assertThat(HomeDirectory.refusal(home, new IOException(new AccessDeniedException("run"))))
                .hasMessageContaining("used: run (Permission denied); let user=");
    }
}
