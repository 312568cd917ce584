package io.gregor.plugins.internal.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.testing.ManualTime;
import io.gregor.testkit.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CfgFolderTest {
    private final ManualTime time = new ManualTime();
    private CfgFolder folder;
    private Path file;

    @BeforeEach
    void readOneFile(@TempDir Path home) throws IOException {
        folder = new CfgFolder(Folders.deploy(home), new JarIntake(home.resolve("copies")), time);
        file = folder.file("a");
        save("word=old");
        folder.readNew();
    }

    @Test
    void theStepsOfASaveAreNotSeen() throws IOException {
        Files.move(file, file.resolveSibling("a.cfg~"));
        assertThat(after(CfgFolder.MISSING_MS - 1).values()).containsEntry("word", "old");
        save("");
        assertThat(after(CfgFolder.MISSING_MS - 1).values()).containsEntry("word", "old");
        save("word=n");
        assertThat(after(CfgFolder.SETTLE_MS - 1).values()).containsEntry("word", "old");
        save("word=new");
        assertThat(after(CfgFolder.SETTLE_MS).values()).containsEntry("word", "new");
    }

    @Test
    void aChangeIsUnreadAtOnceAndUntilTheNextSnapshot() throws IOException {
        var before = folder.unread();
        assertThat(before.get()).isEmpty();

        save("word=newer");
        assertThat(before.get()).containsExactly(file);
        after(CfgFolder.SETTLE_MS);
        assertThat(before.get()).containsExactly(file);
        assertThat(folder.unread().get()).isEmpty();

        Files.delete(file);
        assertThat(folder.unread().get()).containsExactly(file);
    }

    @Test
    void aFileThatStaysAwayIsDeleted() throws IOException {
        Files.delete(file);

        assertThat(after(CfgFolder.MISSING_MS)).isNull();
        assertThat(folder.poll()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aFileThatOthersCanChangeIsRefusedUntilItsModeIsRight() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        assertThat(after(CfgFolder.SETTLE_MS).refusal().line()).contains("chmod go-w");

        Folders.protect(file);
        assertThat(after(CfgFolder.SETTLE_MS).values()).containsEntry("word", "old");
    }

    @Test
    void aLinkToNothingIsRefusedAndNotDeleted() throws IOException {
        Files.delete(file);
        Files.createSymbolicLink(file, file.resolveSibling("gone"));

        assertThat(after(CfgFolder.MISSING_MS).refusal()).hasMessageContaining("cannot be read");
    }

    private void save(String text) throws IOException {
        Folders.protect(Files.writeString(file, text));
    }

    private CfgFolder.Content after(long ms) {
        folder.poll();
        time.sleep(ms);
        folder.poll();
        return folder.byPid().get("a");
    }
}
