package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpdatePlanTest {
    private SmallRelease running;
    private SmallRelease next;

    @BeforeEach
    void makeReleases(@TempDir Path folder) throws Exception {
        running = SmallRelease.in(folder, "0.9.0-SNAPSHOT");
        next = SmallRelease.in(folder, "0.10.0");
    }

    @Test
    void versionsAndClassArchivesAreNoChange() throws Exception {
        Files.writeString(running.directory().resolve("lib/classes-123.jsa"), "classes");

        assertThat(changes()).isEmpty();
        assertThat(next.read().isNewerThan(running.read())).isTrue();
    }

    @Test
    void whatUsersNoticeLeastComesFirst() throws Exception {
        next.with("bundles/20/internal-api", "mend")
                .with("bundles/40/transport", "mend")
                .with("bundles/95/shell", "mend")
                .with("bundles/80/handlers-data", "mend");

        assertThat(changes())
                .containsExactly(
                        "io.gregor.handlers-data LIVE",
                        "io.gregor.shell SHORT_WAIT",
                        "io.gregor.transport SHORT_WAIT",
                        "io.gregor.internal-api RESTART");
    }

    @Test
    void theBundleThatRunsTheUpdateNeedsNoRestart() throws Exception {
        running.with("bundles/25/plugins", "code");
        next.with("bundles/25/plugins", "mend");

        assertThat(changes()).containsExactly("io.gregor.plugins SHORT_WAIT");
    }

    @Test
    void otherImportsAreAChange() throws Exception {
        next.with("bundles/20/internal-api", "code", Map.of("Import-Package", "io.gregor.api,org.slf4j"));

        assertThat(changes()).containsExactly("io.gregor.internal-api RESTART");
    }

    @Test
    void newReleaseSaysWhatUsersNotice() throws Exception {
        next.with("bundles/95/shell", "code", Map.of("Gregor-Update-Effect", "its history is lost"));

        assertThat(plan().changes())
                .containsExactly(new Change("io.gregor.shell", Way.SHORT_WAIT, "its history is lost"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "stop-start", "hand-over;round=1;overlap=true", "a-way-of-a-later-release"})
    void versionsThatDisagreeNeedARestart(String header) throws Exception {
        next.with("bundles/40/transport", "code", Map.of("Gregor-Update", header));

        assertThat(plan().changes())
                .containsExactly(
                        new Change("io.gregor.transport", Way.RESTART, "its versions disagree on how it is replaced"));
    }

    @Test
    void headerCountsOnlyInABundle() throws Exception {
        running.with("lib/launcher", "code", Map.of("Gregor-Update", "side-by-side"));
        next.with("lib/launcher", "mend", Map.of("Gregor-Update", "side-by-side"));

        assertThat(changes()).containsExactly("lib/launcher.jar RESTART");
    }

    @Test
    void scriptsAndTheClassPathNeedARestart() throws Exception {
        Files.writeString(next.with("lib/launcher", "mend").directory().resolve("bin/gregor"), "other");

        assertThat(changes()).containsExactly("bin/gregor RESTART", "lib/launcher.jar RESTART");
    }

    @Test
    void bundleThatComesGoesOrMovesNeedsARestart() throws Exception {
        Files.delete(next.jar("bundles/95/shell"));
        Files.delete(next.jar("bundles/80/handlers-data"));
        next.with("bundles/81/handlers-data", "code").with("bundles/80/handlers-more", "code");

        assertThat(changes())
                .containsExactly(
                        "io.gregor.handlers-data RESTART",
                        "io.gregor.handlers-more RESTART",
                        "io.gregor.shell RESTART");
    }

    @Test
    void releaseThatWasUnpackedOverAnotherIsRefused() throws Exception {
        Files.copy(running.jar("bundles/95/shell"), next.directory().resolve("bundles/95/shell-0.9.0.jar"));

        assertThatThrownBy(this::changes).hasMessageContaining("two versions of file=bundles/95/shell-");
    }

    @Test
    void jarThatIsCutOffIsNamed() throws Exception {
        Files.writeString(next.jar("bundles/95/shell"), "PK");

        assertThatThrownBy(this::changes).hasMessageContaining("file=bundles/95/shell-0.10.0.jar is damaged");
    }

    private UpdatePlan plan() throws Exception {
        return UpdatePlan.between(running.read(), next.read());
    }

    private List<String> changes() throws Exception {
        return plan().changes().stream()
                .map(change -> change.part() + " " + change.way())
                .toList();
    }
}
