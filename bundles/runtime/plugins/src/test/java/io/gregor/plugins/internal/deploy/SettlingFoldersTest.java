package io.gregor.plugins.internal.deploy;

import static io.gregor.plugins.internal.deploy.SettlingFolders.QUIET_NS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettlingFoldersTest {
    @TempDir
    Path folder;

    private final SettlingFolders settling = new SettlingFolders();

    @Test
    void eachNewFileStartsTheQuietTimeAnew() throws IOException {
        settling.add(folder, 0);
        assertThat(settling.settled(QUIET_NS - 1)).isEmpty();

        Files.createFile(folder.resolve("next.jar"));

        assertThat(settling.settled(QUIET_NS)).isEmpty();
        assertThat(settling.settled(2 * QUIET_NS - 1)).isEmpty();
        assertThat(settling.settled(2 * QUIET_NS)).containsExactly(folder);
        assertThat(settling.isEmpty()).isTrue();
    }
}
