package io.gregor.plugins.internal.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.plugin.Updates.Release;
import io.gregor.plugins.internal.jar.JarIntake.CheckedJar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShippedJarsTest {
    @TempDir
    Path home;

    private final AtomicReference<List<Release>> releases = new AtomicReference<>();
    private JarIntake intake;
    private Path deployed;

    @BeforeEach
    void enableUnderTheFirstRelease() throws Exception {
        intake = new JarIntake(home.resolve("copies"));
        run("1.0.0");
        deployed = jar("deploy/masks.jar", "1.0.0", "shipped");
        assertThat(loaded(deployed)).isEqualTo("1.0.0 RUNNING_RELEASE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "2.0.0"})
    void anotherReleaseLoadsItsOwnCopyAndLeavesTheFile(String version) throws Exception {
        run(version);

        assertThat(loaded(deployed)).isEqualTo(version + " RUNNING_RELEASE");
        assertThat(deployed).hasSameBinaryContentAs(shipped("1.0.0"));
    }

    @Test
    void jarThatTheOperatorHasBuiltOrRenamedIsLeftAlone() throws Exception {
        run("1.0.0", "2.0.0");

        assertThat(loaded(jar("deploy/masks.jar", "1.0.0", "patched"))).isEqualTo("1.0.0 OPERATOR");
        assertThat(loaded(jar("deploy/pinned.jar", "1.0.0", "shipped"))).isEqualTo("1.0.0 OPERATOR");
    }

    @Test
    void copyThatFailsACheckIsNeitherLoadedNorEnabled() throws Exception {
        run("2.0.0");
        refuse("2.0.0");

        assertThat(loaded(deployed)).isEqualTo("1.0.0 OTHER_RELEASE");
        assertThatThrownBy(() -> jars().takeForDeploy(shipped("2.0.0"))).hasMessageContaining("not signed");
    }

    @Test
    void enablingAgainKeepsTheJarThatIsThere() throws Exception {
        run("2.0.0");

        assertThat(jars().takeForDeploy(shipped("2.0.0")).copy()).hasSameBinaryContentAs(deployed);
    }

    @Test
    void enablingStoresTheOldestJarThatPassesTheChecks() throws Exception {
        jar("deploy/masks.jar", "1.0.0", "patched");
        run("2.0.0", "3.0.0", "4.0.0");
        refuse("2.0.0");

        assertThat(jars().takeForDeploy(shipped("4.0.0")).copy()).hasSameBinaryContentAs(shipped("3.0.0"));
    }

    @Test
    void listThatCannotBeWrittenStopsNoPlugin() throws Exception {
        Files.createDirectory(home.resolve("shipped-plugins.sha256.part"));
        run("2.0.0");

        assertThat(loaded(jar("deploy/masks.jar", "2.0.0", "shipped"))).isEqualTo("2.0.0 RUNNING_RELEASE");
    }

    private void refuse(String version) {
        intake.add(jar -> {
            if (Files.mismatch(jar, shipped(version)) < 0) {
                throw new RefusedChangeException("it is not signed", "sign it");
            }
        });
    }

    private ShippedJars jars() {
        return new ShippedJars(home, intake, releases);
    }

    private String loaded(Path file) throws Exception {
        CheckedJar taken = jars().inPlaceOf(file, intake.takeComplete(file));
        return BundleManifest.read(taken.copy()).version() + " " + taken.origin();
    }

    private void run(String... versions) throws IOException {
        for (String version : versions) {
            jar(shipped(version).toString(), version, "shipped");
        }
        releases.set(Stream.of(versions)
                .map(one -> new Release(one, home.resolve(one)))
                .toList());
    }

    private Path shipped(String version) {
        return home.resolve(version + "/plugins/masks.jar");
    }

    private Path jar(String path, String version, String code) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            ZipEntry manifest = new ZipEntry(JarFile.MANIFEST_NAME);
            manifest.setTime(0);
            jar.putNextEntry(manifest);
            jar.write(Utils.utf8("Bundle-ManifestVersion: 2\nBundle-SymbolicName: io.gregor.masks\nBundle-Version: "
                    + version + "\nCode: " + code + "\n"));
        }
        Path file = home.resolve(path);
        Files.deleteIfExists(file);
        PluginFolder.write(file, bytes.toByteArray());
        return file;
    }
}
