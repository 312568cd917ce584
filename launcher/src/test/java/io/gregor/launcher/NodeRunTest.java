package io.gregor.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeRunTest {
    private NodeRun run;

    @BeforeEach
    void prepare(@TempDir Path home) throws IOException {
        Path jar = Files.createDirectories(home.resolve("bundles/10")).resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        run = NodeRun.of(
                new StartArguments(home, home.resolve("server.properties"), List.of(), false),
                home,
                HomeLock.take(home),
                new ProcessOwner(false, Duration.ofSeconds(60), reason -> {}, status -> {}));
    }

    @AfterEach
    void stop() {
        run.stop();
    }

    @Test
    void aStopDuringTheStartIsNoFailure() throws InterruptedException {
        run.start(context -> {
            run.stop();
            context.getBundles();
        });

        assertThat(run.awaitEnd()).isZero();
    }

    @Test
    void aFaultWithoutAStopIsThrown() {
        assertThatIllegalStateException()
                .isThrownBy(() -> run.start(context -> {
                    throw new IllegalStateException();
                }));
    }
}
