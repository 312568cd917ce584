package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Scope;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TriedDefaultsTest {
    private static final String KEY = "num.io.threads";

    private final FakePart part = new FakePart(KEY, "background.threads").refusing(KEY, 13);
    private ReconfigurationRig rig;

    @BeforeEach
    void start(@TempDir Path home) {
        rig = ReconfigurationRig.running(home, part);
    }

    @Test
    void valueIsInEffectWithoutBeingStoredAndOutlastsOtherChanges() {
        assertThat(rig.reconfiguration.tryDefaults(Map.of(KEY, "12"))).isEmpty();
        rig.change(Scope.NODE, "background.threads=11");

        assertThat(part.has).containsEntry(KEY, "12");
        assertThat(rig.values.current().values().getInt(KEY)).isEqualTo(12);
        assertThat(rig.stored().cluster()).isEmpty();
    }

    @Test
    void trialEndsWhileAnotherChangeWaitsForTheController() {
        rig.change(Scope.CLUSTER, KEY + "=9");
        rig.reconfiguration.tryDefaults(Map.of(KEY, "12"));
        var pending = rig.propose(Scope.NODE, "background.threads=11");

        rig.reconfiguration.tryDefaults(Map.of());

        assertThat(part.has).containsEntry(KEY, "9");
        assertThat(pending).isNotDone();
    }

    @Test
    void storingTheValueDoesNotDisturbThePart() {
        rig.reconfiguration.tryDefaults(Map.of(KEY, "12"));
        part.calls.clear();

        rig.change(Scope.CLUSTER, KEY + "=12");
        rig.reconfiguration.tryDefaults(Map.of());

        assertThat(part.calls).isEmpty();
    }

    @Test
    void valueOfTheNodeTakesPrecedence() {
        rig.change(Scope.NODE, KEY + "=9");
        rig.reconfiguration.tryDefaults(Map.of(KEY, "12"));

        assertThat(part.has).containsEntry(KEY, "9");
    }

    @Test
    void refusalIsReportedButNotAKeyOfAnotherRole() {
        assertThat(rig.reconfiguration.tryDefaults(Map.of(KEY, "13", "log.cleaner.threads", "2")))
                .containsOnlyKeys(KEY);
        assertThat(rig.reconfiguration.tryDefaults(Map.of())).isEmpty();
        assertThat(rig.values.notApplied()).isEmpty();
    }
}
