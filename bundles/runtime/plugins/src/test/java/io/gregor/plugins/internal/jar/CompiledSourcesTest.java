package io.gregor.plugins.internal.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Constants;

/** Each source here is a script of the shell, so that it decides how its compiler ends. */
class CompiledSourcesTest {
    private static final String HANGS = "exec cat";

    private final ManualTime time = new ManualTime();
    private final List<Process> processes = new ArrayList<>();
    private String release = "1.0.0";

    @TempDir
    Path home;

    private Path file;
    private CompiledSources sources;
    private JarIntake intake;

    @BeforeEach
    void start() throws IOException {
        file = PluginFolder.createDeploy(home.resolve("deploy")).resolve("Mine.java");
        sources = new CompiledSources(home, home.resolve("work"), new ScriptRunner(), time);
        intake = new JarIntake(home.resolve("copies"), new AtomicLong(), sources);
    }

    @AfterEach
    void stop() {
        sources.cancel();
    }

    @Test
    void whatWasCompiledAheadOrBeforeIsNotCompiledAgain() throws Exception {
        save(": 1");
        await().pollInSameThread().until(() -> intake.compileAhead(file));

        sources.markGood(file, version());

        assertThat(intake.takeComplete(file).manifest().symbolicName()).isEqualTo("Mine");
        assertThat(intake.earlierVersion(file)).isEmpty();
        assertThat(processes).hasSize(1);
    }

    @Test
    void aSaveWithoutAChangeIsNoLaterDeployment() throws Exception {
        save(": 1");
        sources.markGood(file, version());
        long changedNs = intake.takeComplete(file).changedNs();

        await().pollInSameThread().until(() -> {
            save(": 1");
            return Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS) > changedNs;
        });

        assertThat(intake.takeComplete(file).changedNs()).isEqualTo(changedNs);
    }

    @Test
    void onlyAVersionThatWasLiveComesBack() throws Exception {
        save(": 1");
        String good = version();
        sources.markGood(file, good);
        save(": 2");
        String neverLive = version();

        assertThat(BundleManifest.read(intake.earlierVersion(file).orElseThrow())
                        .version())
                .hasToString(good);
        assertThat(BundleManifest.read(sources.contentOf(file, neverLive)).version())
                .hasToString(neverLive);
    }

    @Test
    void anotherReleaseCompilesAgainAndCanFallBack() throws Exception {
        save(": 1");
        sources.markGood(file, version());

        release = "0.9.0";

        assertThat(intake.earlierVersion(file)).contains(home.resolve("compiled/Mine.jar"));
        version();
        assertThat(processes).hasSize(2);
    }

    @Test
    void aDamagedBundleIsBuiltAgain() throws Exception {
        save(": 1");
        String version = version();
        sources.markGood(file, version);

        Files.writeString(home.resolve("compiled/Mine.jar"), "PK");

        assertThat(version()).isEqualTo(version);
    }

    @Test
    void aSaveEndsTheCompilerOfTheSaveBefore() throws Exception {
        save(HANGS);
        assertThat(intake.compileAhead(file)).isFalse();

        save(": 2");
        await().pollInSameThread().until(() -> intake.compileAhead(file));

        await().until(() -> !processes.get(0).isAlive());
    }

    @Test
    void aCompilerThatHangsIsKilledAtTheLimit() throws Exception {
        save(HANGS);
        intake.compileAhead(file);
        time.sleep(Compilation.LIMIT_MS - 1);
        assertThat(intake.compileAhead(file)).isFalse();

        time.sleep(1);

        assertThat(intake.compileAhead(file)).isTrue();
        assertThatThrownBy(this::version).hasMessage("the compiler has not finished: limitMs=60000");
        assertThat(home.resolve("work")).isEmptyDirectory();
        assertThat(file).hasContent(HANGS);
        await().until(() -> !processes.get(0).isAlive());
    }

    @Test
    void aCompilerThatDiesIsQuotedInOneLine() throws Exception {
        save("printf 'out of\\n\\033memory\\n'; exit 3");

        assertThatThrownBy(this::version).hasMessage("the compiler has failed: status=3 out of memory");
    }

    @Test
    void noCompilerStartsForAFileThatFailsACheck() throws Exception {
        save("x".repeat(SourceFile.MAX_BYTES + 1));
        assertRefused("source file too large: sizeBytes=1048577");

        save(": 1");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        assertRefused("users other than its owner can write to it");

        save(": 1");
        intake.add(jar -> {
            throw new RefusedChangeException("it is not signed", "sign it");
        });
        assertRefused("a source file has no signature, but gregor.plugin.truststore.location is set");

        file = file.resolveSibling("io.gregor.handlers-data.java");
        save(": 1");
        assertRefused("its name is not that of a class");
    }

    @Test
    void theBundleOfAFileIsRetiredOnlyOnceThatIsGone() throws Exception {
        save(": 1");
        sources.markGood(file, version());
        save(": 2");
        version();
        sources.tidy();
        assertThat(home.resolve("compiled").toFile().list()).containsExactlyInAnyOrder("Mine.jar", "Mine.next");

        Files.delete(file);
        sources.tidy();

        assertThat(home.resolve("compiled").toFile().list()).containsExactly("Mine.previous");
        assertThat(intake.earlierVersion(file)).isEmpty();
    }

    @Test
    void nothingIsStoredOfAFileOutsideDeploy() throws Exception {
        file = PluginFolder.createDeploy(home.resolve("elsewhere")).resolve("Mine.java");
        save(": 1");

        sources.markGood(file, version());

        assertThat(home.resolve("compiled")).doesNotExist();
    }

    private void assertRefused(String reason) {
        assertThat(intake.compileAhead(file)).isTrue();
        assertThatThrownBy(this::version).hasMessageContaining(reason);
        assertThat(processes).isEmpty();
    }

    private void save(String script) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file, script), PosixFilePermissions.fromString("rw-------"));
    }

    private String version() throws RefusedChangeException, IOException {
        return intake.takeComplete(file).manifest().version().toString();
    }

    private final class ScriptRunner implements Compilation.Starter {
        @Override
        public String stamp(SourceFile source) {
            return source.digest() + release;
        }

        @Override
        public Process start(SourceFile source, List<Path> libraries, Path directory) throws IOException {
            Manifest manifest = new Manifest();
            Attributes headers = manifest.getMainAttributes();
            headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
            headers.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
            headers.putValue(Constants.BUNDLE_SYMBOLICNAME, source.name());
            headers.putValue(Constants.BUNDLE_VERSION, source.version());
            headers.putValue(Compilation.STAMP, stamp(source));
            new JarOutputStream(Files.newOutputStream(directory.resolve(Compilation.BUNDLE)), manifest).close();
            Process process = new ProcessBuilder(
                            "sh", source.copyInto(directory).toString())
                    .redirectOutput(directory.resolve(Compilation.OUTPUT).toFile())
                    .start();
            processes.add(process);
            return process;
        }
    }
}
