package io.gregor.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A script stands for the distribution. {@code cat} runs until it is killed, since its input stays open. */
@EnabledOnOs(OS.LINUX)
class NodeProcessTest {
    private static final Duration HANG_LIMIT = Duration.ofMinutes(3);
    private static final Path CONFIG = Path.of("node.properties");

    @TempDir
    Path home;

    @Test
    void startsBehindThePrefixWithOptionsAfterThoseOfTheEnvironment() throws IOException {
        NodeProcess node = NodeProcess.in(home, List.of("env", "HOST=first"));
        Program program = script("echo $HOST $GREGOR_OPTS \"$@\"")
                .withJvmOptions(List.of("-Down"))
                .withEnvironment(Map.of("GREGOR_OPTS", "-Dcommon"));

        node.start(program, CONFIG, List.of("--override", "a=b"));
        node.awaitEnd(HANG_LIMIT);

        assertThat(node.consoleText())
                .isEqualTo("first -Dcommon -Down start node.properties --home " + home + " --override a=b\n");
    }

    @Test
    void aFailedFormatHasTheOutput() throws IOException {
        Program program = script("echo no room; exit 3");

        assertThatThrownBy(() -> NodeProcess.in(home).format(program, CONFIG, "id", List.of()))
                .hasMessageContainingAll("status=3", "no room");
    }

    @Test
    void anotherInstanceFindsAndKillsADetachedNode() throws IOException {
        Process started = NodeProcess.detached(home).start(script("exec cat"), CONFIG, List.of());
        NodeProcess found = NodeProcess.detached(home);
        assertThat(found.running().map(ProcessHandle::pid)).contains(started.pid());

        found.kill();

        assertThat(found.isAlive()).isFalse();
        assertThat(started.onExit().join().exitValue()).isEqualTo(128 + 9);
    }

    @Test
    void aLaterProcessWithTheSamePidIsNotTheNode() throws IOException {
        long pid = ProcessHandle.current().pid();
        Files.writeString(home.resolve("pid"), pid + " " + (ProcessStat.of(pid).startTicks() - 1) + "\n");

        assertThat(NodeProcess.detached(home).running()).isEmpty();
    }

    @Test
    void aLogBeginsWithItsRolledFiles() throws IOException {
        Path logs = Files.createDirectory(home.resolve("logs"));
        Files.writeString(logs.resolve("server.log"), "c");
        Files.writeString(logs.resolve("server.log.2026-01-01-10"), "b");
        Files.writeString(logs.resolve("server.log.2026-01-01-09"), "a");

        assertThat(NodeProcess.in(home).logText("server.log")).isEqualTo("abc");
    }

    private Program script(String lines) throws IOException {
        Path distribution = home.resolve("distribution");
        Path script = Files.createDirectories(distribution.resolve("bin")).resolve("gregor");
        Files.writeString(script, "#!/bin/sh\n" + lines + "\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return Program.gregor(distribution);
    }
}
