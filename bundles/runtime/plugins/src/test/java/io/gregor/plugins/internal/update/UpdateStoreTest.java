package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpdateStoreTest {
    @TempDir
    Path folder;

    private Path updates;
    private Path installed;
    private UpdateStore store;

    @BeforeEach
    void install() throws Exception {
        updates = folder.resolve("updates");
        installed = SmallRelease.in(folder, "1.0.0").directory();
        store = new UpdateStore(updates, installed, installed, new AtomicReference<>(List.of()));
    }

    @Test
    void undoGoesThroughTheLastThreeUpdatesToTheInstalledRelease() throws Exception {
        apply("1.0.1", "1.0.2", "1.0.3", "1.0.4");
        assertThat(updates.toFile().list()).hasSize(4).contains("applied");

        assertThat(undoAll()).containsExactly("1.0.3", "1.0.2", "1.0.0");

        assertThat(updates).isEmptyDirectory();
    }

    @Test
    void packageOvertakesTheOlderUpdates() throws Exception {
        apply("1.0.1", "1.0.3");
        Path last = store.running().directory();

        store = new UpdateStore(
                updates, last, SmallRelease.in(folder, "1.0.2").directory(), new AtomicReference<>(List.of()));

        assertThat(undoAll()).containsExactly("1.0.2");
        assertThat(updates.toFile().list())
                .as("the process runs from it")
                .containsExactly(last.getFileName().toString());
    }

    @Test
    void copyThatWasNotCommittedIsDeletedButNothingOfTheOperator() throws Exception {
        store.fetch(SmallRelease.in(folder, "1.0.1").directory());
        Files.writeString(updates.resolve("notes.txt"), "mine");

        store.tidy();

        assertThat(updates.toFile().list()).containsExactly("notes.txt");
        assertThat(store.running().directory()).isEqualTo(installed);
    }

    @Test
    void deletingACopySparesTheConfigurationThatItLinksTo() throws Exception {
        Path config = Files.writeString(
                Files.createDirectory(installed.resolve("config")).resolve("a"), "b");
        apply("1.0.1");
        Files.createSymbolicLink(store.running().directory().resolve("config"), config.getParent());

        undoAll();

        assertThat(config).hasContent("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "bundles/95", "bin/gregor", ".."})
    void releaseThatOthersCanChangeIsRefused(String open) throws Exception {
        Path next = SmallRelease.in(folder.resolve("downloads"), "1.0.1").directory();
        Files.setPosixFilePermissions(next.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(next.resolve(open), PosixFilePermissions.fromString("rwxrwxr-x"));

        assertThatThrownBy(() -> store.fetch(next))
                .hasMessageContaining(
                        "another user can change it: path=" + next.resolve(open).toRealPath() + " ");
    }

    @Test
    void linkInAReleaseIsRefused() throws Exception {
        Path next = SmallRelease.in(folder, "1.0.1").directory();
        Files.createSymbolicLink(next.resolve("lib/more.jar"), installed.resolve("bin/gregor"));

        assertThatThrownBy(() -> store.fetch(next)).hasMessageContaining("file=lib/more.jar is a link");
    }

    @Test
    void whatIsNoReleaseIsRefused() {
        assertThatThrownBy(() -> store.fetch(folder.resolve("missing"))).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> store.fetch(installed.resolve("bin"))).hasMessageContaining("not a distribution");
        assertThatThrownBy(() -> store.fetch(installed.resolve("bin/gregor")))
                .hasMessageContaining("cannot be unpacked");
    }

    @Test
    void stagedReleaseIsKeptOnlyWhenItsStartConfirmsIt() throws Exception {
        apply("1.0.1");
        Distribution next = store.fetch(SmallRelease.in(folder, "2.0.0").directory());
        store.stage(next);
        store.tidy();
        assertThat(store.status().running().version()).isEqualTo("1.0.1");

        startTrying(next.directory());
        assertThat(updates.resolve("applied")).hasContent("1.0.1-1");
        assertThat(store.confirm()).isTrue();
        assertThat(updates.resolve("applied")).hasContent("1.0.1-1\n2.0.0-1");
        assertThat(undoAll()).containsExactly("1.0.1", "1.0.0");
    }

    @Test
    void undoByARestartKeepsTheNewerReleaseUntilTheOlderHasStarted() throws Exception {
        apply("2.0.0");
        store.stage(store.previous().orElseThrow());
        startTrying(installed);
        assertThat(updates.toFile().list()).contains("applied", "2.0.0-1");
        assertThat(store.confirm()).isTrue();
        store.tidy();
        assertThat(updates.toFile().list()).containsExactly("base");
    }

    private void startTrying(Path release) throws Exception {
        Files.move(updates.resolve("next"), updates.resolve("trying"));
        store = new UpdateStore(updates, release, installed, new AtomicReference<>(List.of()));
        store.tidy();
    }

    private void apply(String... versions) throws Exception {
        for (String version : versions) {
            store.commit(store.fetch(SmallRelease.in(folder, version).directory()));
            store.tidy();
        }
    }

    private List<String> undoAll() throws Exception {
        List<String> versions = new ArrayList<>();
        while (store.previous().isPresent()) {
            store.commit(store.previous().orElseThrow());
            store.tidy();
            versions.add(store.status().running().version());
        }
        return versions;
    }
}
