package io.gregor.itest.longrun;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code gregor demo} without a terminal, in an ASCII locale, with its first port taken. */
@LongRun(property = "gregor.it.demo")
class DemoIT {
    private static final int PORTS = 5;

    @Test
    void survivesTheLeaderAndLeavesNothingBehind(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        try (ServerSocket taken = new ServerSocket(firstOfFreePorts(), 1, InetAddress.getLoopbackAddress())) {
            Process demo = start(taken.getLocalPort(), output);
            try {
                await().atMost(Duration.ofMinutes(6))
                        .until(() -> !demo.isAlive() || Files.readString(output).contains("Press Enter"));
                String text = Files.readString(output);
                assertThat(text)
                        .containsSubsequence(
                                "LEADER",
                                "SIGKILL",
                                "KILLED",
                                "took over",
                                "is in sync",
                                "rule=value.amount > 0",
                                ", 0 connections closed",
                                "/console/#token=",
                                "Press Enter")
                        .containsPattern("Nothing is lost: ([0-9,]{5,}) written, \\1 read")
                        .doesNotContain("127.0.0.1:" + taken.getLocalPort());
                assertThat(text.lines()).allMatch(line -> line.matches("[ -~]{0,80}") || line.contains("#token="));
                List<String> commands = text.lines()
                        .map(String::strip)
                        .dropWhile(line -> !line.startsWith("cd "))
                        .toList();
                Path folder = Path.of(commands.get(0).substring("cd ".length()));
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                        .isEqualTo("rwx------");
                // The shell's socket opens independently of the listeners.
                await().untilAsserted(
                                () -> assertThat(paste(commands.subList(0, 2))).contains("leader"));
                List<ProcessHandle> nodes = demo.children().toList();

                demo.destroy();

                await().until(() -> !demo.isAlive());
                assertThat(nodes).hasSize(4).noneMatch(ProcessHandle::isAlive);
                assertThat(folder).doesNotExist();
            } finally {
                demo.descendants().forEach(ProcessHandle::destroyForcibly);
                demo.destroyForcibly();
            }
        }
    }

    private static Process start(int port, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                GregorProcess.DISTRIBUTION.resolve("bin/gregor").toString(), "demo", "--stay", "--port=" + port);
        builder.environment().remove("TMPDIR");
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("GREGOR_OPTS", "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    private static String paste(List<String> commands) throws IOException {
        Process shell = new ProcessBuilder("sh", "-ec", String.join("\n", commands))
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8);
    }

    /** The demo counts upwards, and must stay within the ports of this test JVM. */
    private static int firstOfFreePorts() {
        int[] ports = IntStream.generate(GregorProcess::freePort).limit(PORTS).toArray();
        return ports[0] < ports[PORTS - 1] ? ports[0] : firstOfFreePorts();
    }
}
