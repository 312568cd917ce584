package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.plugins.internal.jar.BundleManifest;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.testing.Fake;
import io.gregor.testing.Handovers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Version;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

class VersionSnapshotsTest {
    private final VersionSnapshots before = empty();
    private final VersionSnapshots after = empty();

    @Test
    void aVersionWithSeveralPlacesStaysOneObject() {
        PluginBundle draining = plugin(1);
        PluginBundle serving = plugin(2);
        PluginBundle candidate = plugin(3);
        PluginVersions all = new PluginVersions("com.example");
        all.add(draining);
        all.add(serving);
        all.add(candidate);
        all.serve(serving);
        all.candidate(candidate);
        before.byName().put(all.name(), all);
        before.drainer().add(draining);

        after.restore(before.take(), 0);

        PluginVersions taken = after.byName().get("com.example");
        assertThat(taken.inOrder())
                .containsExactly(
                        taken.candidate(),
                        taken.serving(),
                        after.drainer().draining().get(0));
        assertThat(after.take()).isEqualTo(before.take());
    }

    @Test
    void aLaterSnapshotReplacesTheEarlier() {
        PluginBundle removed = plugin(1);
        removed.fileGone();
        before.drainer().add(removed);
        after.restore(before.take(), 0);

        after.restore(before.take(), 0);

        assertThat(after.drainer().draining()).singleElement().matches(PluginBundle::isFileGone);
        assertThat(after.byName()).isEmpty();
    }

    private static PluginBundle plugin(int version) {
        BundleManifest manifest = new BundleManifest("com.example", new Version(version, 0, 0), Set.of(), false);
        return PluginBundle.ofJar(manifest, Path.of(version + ".jar"), version, 1);
    }

    private static VersionSnapshots empty() {
        DeployerParts parts = DeployerParts.of(
                Time.SYSTEM,
                Handovers.ofStoppingNode(),
                Fake.of(ServiceComponentRuntime.class, Map.of()),
                Path.of("unused"),
                Path.of("unused"),
                () -> 0,
                () -> null,
                PluginsState.empty());
        return new VersionSnapshots(new TreeMap<>(), parts.drainer());
    }
}
