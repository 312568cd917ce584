package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Plugins.State;
import io.gregor.plugins.internal.jar.BundleManifest;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;

class PluginVersionsTest {
    private final PluginVersions versions = new PluginVersions("x");

    @Test
    void lastDroppedIsWantedWhateverItsVersion() {
        PluginBundle newer = add("a.jar", "2.0.0", 1);
        PluginBundle older = add("b.jar", "1.0.0", 2);

        assertThat(versions.wanted()).containsSame(older);
        assertThat(versions.inOrder()).containsExactly(older, newer);
    }

    @Test
    void ordersByDeploymentTimeAndNotByEventOrder() {
        PluginBundle last = add("b.jar", "1.0.0", 2);
        add("a.jar", "2.0.0", 1);

        assertThat(versions.wanted()).containsSame(last);
    }

    @Test
    void ofFilesDroppedAtOnceTheLastByNameIsWanted() {
        PluginBundle last = add("b.jar", "1.0.0", 1);
        add("a.jar", "2.0.0", 1);

        assertThat(versions.wanted()).containsSame(last);
    }

    @Test
    void newContentOfAFileIsInFrontOfThePreviousAlsoAtTheSameTime() {
        versions.serve(add("a.jar", "1.0.0", 1));

        PluginBundle next = add("a.jar", "2.0.0", 1);

        assertThat(versions.wanted()).containsSame(next);
    }

    @Test
    void brokenOneIsPassedOver() {
        PluginBundle previous = add("a.jar", "1.0.0", 1);
        PluginBundle broken = add("b.jar", "2.0.0", 2);

        broken.become(State.BROKEN, "why", 3);

        assertThat(versions.wanted()).containsSame(previous);
    }

    @Test
    void overwrittenVersionServesUntilItsReplacementDoes() {
        PluginBundle previous = add("a.jar", "1.0.0", 1);
        versions.serve(previous);

        PluginBundle next = add("a.jar", "2.0.0", 2);
        assertThat(versions.inOrder()).containsExactly(next, previous);
        assertThat(previous.isOverwritten()).isTrue();

        next.become(State.BROKEN, "why", 3);
        assertThat(versions.wanted()).containsSame(previous);

        PluginBundle third = add("a.jar", "3.0.0", 4);
        versions.serve(third);
        assertThat(versions.inOrder()).containsExactly(third);
    }

    @Test
    void forgetsASupersededVersionWhenItsFileIsOverwritten() {
        add("a.jar", "1.0.0", 1);
        PluginBundle serving = add("b.jar", "1.1.0", 2);
        versions.serve(serving);

        PluginBundle next = add("a.jar", "2.0.0", 3);

        assertThat(versions.inOrder()).containsExactly(next, serving);
    }

    @Test
    void deletingAFileRemovesAllItsVersions() {
        PluginBundle behind = add("b.jar", "0.9.0", 1);
        PluginBundle previous = add("a.jar", "1.0.0", 2);
        versions.serve(previous);
        add("a.jar", "2.0.0", 3).become(State.BROKEN, "why", 3);

        versions.remove(Path.of("a.jar"));

        assertThat(versions.wanted()).containsSame(behind);
        assertThat(previous.isFileGone()).isTrue();
        assertThat(versions.serving()).isSameAs(previous);
    }

    @Test
    void isEmptyWhenNothingServesAnyMore() {
        versions.serve(add("a.jar", "1.0.0", 1));
        versions.remove(Path.of("a.jar"));
        assertThat(versions.isEmpty()).isFalse();

        versions.serve(null);

        assertThat(versions.isEmpty()).isTrue();
    }

    private PluginBundle add(String file, String version, long dropOrder) {
        BundleManifest manifest = new BundleManifest("x", Version.parseVersion(version), Set.of(), false);
        PluginBundle added = PluginBundle.ofJar(manifest, Path.of(file), dropOrder, 0);
        versions.add(added);
        return added;
    }
}
