package io.gregor.plugins.internal.jar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fuzzer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.jar.JarInputStream;
import java.util.logging.Logger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlainManifestFuzzTest {
    /** Warns of each repeated header. */
    private static final Logger JDK_LOGGER = Logger.getLogger("java.util.jar");

    private final Fuzzer names =
            Fuzzer.ofText("rules", "acme_rules-v1.2.3-SNAPSHOT+7", "s3-2-store").words("-", ".", ".jar", "io.gregor.");

    @TempDir
    Path folder;

    @BeforeAll
    static void silenceTheJdk() {
        JDK_LOGGER.setUseParentHandlers(false);
    }

    @Test
    void aFileNameIsRefusedOrSurvivesTheBundleMadeForIt() throws IOException {
        List<Path> jars = List.of(jar(new byte[0]));

        names.refusing(RefusedChangeException.class)
                .check(
                        input -> PlainManifest.of(file(input, ".jar"), jars),
                        (input, plain) -> assertSurvivesItsBundle(plain));
    }

    @Test
    void filesThatDifferInTheirVersionAreOnePlugin() throws IOException {
        List<Path> jars = List.of(jar(new byte[0]));

        names.refusing(RefusedChangeException.class)
                .check(input -> PlainManifest.of(file(input, "a-1.2.jar"), jars), (input, older) -> {
                    BundleManifest newer = PlainManifest.of(file(input, "a-1.3"), jars);
                    assertThat(newer.symbolicName()).isEqualTo(older.symbolicName());
                    assertThat(newer.version()).isGreaterThan(older.version());
                });
    }

    @Test
    void aManifestIsUnreadableOrGivesAVersionThatABundleCanHave() {
        Fuzzer.ofText("Implementation-Version: 1.2.3-rc.1+é\n", "Implementation-Version: v10\nA: b\n")
                .words(".", "999999999")
                .refusing(IOException.class)
                .allocating(1 << 20, 1024)
                .check(
                        input -> PlainManifest.of(Path.of("rules.jar"), List.of(jar(input))),
                        (input, plain) -> assertSurvivesItsBundle(plain));
    }

    private static void assertSurvivesItsBundle(BundleManifest plain) throws IOException, RefusedChangeException {
        byte[] bundle =
                PlainManifest.bundle(plain.symbolicName(), plain.version().toString());
        try (JarInputStream jar = new JarInputStream(new ByteArrayInputStream(bundle))) {
            assertThat(BundleManifest.of(jar.getManifest().getMainAttributes()))
                    .isEqualTo(new BundleManifest(plain.symbolicName(), plain.version(), Set.of(), false));
        }
    }

    /** A file's name has no NUL and no slash, and which other characters it may have depends on the locale. */
    private static Path file(byte[] stem, String end) {
        String name = new String(stem, UTF_8).replaceAll("[^\\x01-\\x7f]|/", "");
        return Path.of(name.substring(0, Math.min(240, name.length())) + end);
    }

    private Path jar(byte[] manifest) throws IOException {
        Path jar = folder.resolve("copy.jar");
        Files.deleteIfExists(jar);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry(JarFile.MANIFEST_NAME));
            zip.write(manifest);
            zip.putNextEntry(new ZipEntry("a/Rules.class"));
        }
        return jar;
    }
}
