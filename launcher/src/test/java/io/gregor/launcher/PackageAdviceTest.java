package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the part of the Debian package's {@code postinst} that finds a node with an earlier release. */
class PackageAdviceTest {
    @ParameterizedTest
    @CsvSource({"gregor-restart.sh, --cluster --restart", "gregor-update.sh, systemctl restart gregor"})
    void advisesWhatTheRunningReleaseCanDo(String script, String advice, @TempDir Path base) throws Exception {
        Files.createFile(
                Files.createDirectories(base.resolve("releases/old/bin")).resolve(script));
        String line = ". packaging/deb/postinst; base=$1; is_in_use() { true; }; delete_unused_releases";

        Process process = new ProcessBuilder("sh", "-c", line, "postinst", base.toString())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .startsWith("gregor: a node still runs release old;")
                .endsWith(advice + "\n");
        assertThat(process.waitFor()).isZero();
    }
}
