package io.gregor.itest.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.testkit.Commands;
import io.gregor.testkit.Program;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a user of Felix types does what it does there, and a change says what it has done. */
@Quick
class FelixShellIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static GregorProcess node;

    @BeforeAll
    static void start() {
        node = SharedNode.borrow();
    }

    @Test
    void grepWritesOnlyItsLinesIntoAFileAndLeavesTheFileAloneWithoutAMatch(@TempDir Path folder) {
        Path file = folder.resolve("found");
        succeed("echo first | grep first > " + file);

        assertThat(node.shell("echo second | grep third > " + file).status()).isEqualTo(1);
        assertThat(file).hasContent("first\n");
    }

    @Test
    void pipesAndSequencesWorkWithBothKindsOfCommands() {
        assertThat(succeed("lb -s | grep io.gregor.shell").lines())
                .singleElement()
                .asString()
                .contains("Active");
        assertThat(succeed("listener:list | grep CONTROLLER").lines()).hasSize(1);
        assertThat(succeed("listener:list; echo between; queue:show"))
                .containsSubsequence("PROTOCOL", "between", "CAPACITY");
        assertThat(succeed("each (bundles) { echo ($it symbolicName) }").lines())
                .contains("io.gregor.engine")
                .doesNotContain("null");
        assertThat(node.shell("gogo:telnetd status").output()).contains("unknown command");
        assertThat(succeed("felix:refresh")).contains("refresh");
        assertThat(succeed("felix:resolve")).isBlank();
        assertThat(succeed("felix:which io.gregor.dispatch io.gregor.api.Request"))
                .contains("Loaded from: io.gregor.api");
    }

    @Test
    void aScriptKeepsItsVariablesJoinsLinesAndStopsAtAFailure(@TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("script"), """
                own = (bundle io.gregor.shell)
                show = {
                  echo ($own symbolicName) \\
                    $1
                }
                show {host}:9094
                listener:list --mistyped
                echo afterwards
                """);

        assertThat(runScript(script))
                .containsSubsequence("status=2\n", "io.gregor.shell {host}:9094\n", "line=7 failed", "was not run")
                .doesNotContain("afterwards");
        assertThat(runScript(script, "--keep-going")).containsSubsequence("status=2\n", "line=7 failed", "afterwards");
    }

    /** The lines are in the terminal before the shell starts, as when a user pastes them with the command. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void linesThatAreTypedAheadAreRun(@TempDir Path folder) throws IOException {
        Path typed = Files.writeString(folder.resolve("typed"), "echo ((bundle 0) symbolicName)\nexit\n");
        Path output = folder.resolve("terminal.log");
        ProcessBuilder terminal = new ProcessBuilder(
                        "script", "-qec", "stty rows 24 cols 80; \"$GREGOR\" shell", "/dev/null")
                .redirectInput(typed.toFile());
        terminal.environment()
                .putAll(Map.of(
                        "GREGOR",
                                GregorProcess.DISTRIBUTION.resolve("bin/gregor").toString(),
                        "GREGOR_HOME", node.home().toString(),
                        "HOME", folder.toString(),
                        "TERM", "xterm"));

        assertThat(Commands.run(terminal, output, LIMIT)).isZero();
        assertThat(Commands.text(output)).contains("gregor> ", "org.apache.felix.framework");
    }

    private static String runScript(Path script, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("shell", "--home=" + node.home()));
        words.addAll(List.of(options));
        ProcessBuilder shell =
                Program.gregor(GregorProcess.DISTRIBUTION).shortLived().command(words);
        Path output = Files.createTempFile(script.getParent(), "shell", ".log");
        return "status=" + Commands.run(shell.redirectInput(script.toFile()), output, LIMIT) + "\n"
                + Commands.text(output);
    }

    @Test
    void aFileOfSettingsInDeployIsNamedInTheLog() throws IOException {
        Path file = Files.writeString(
                Files.createFile(
                        node.home().resolve("deploy/com.example.felix.cfg"),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
                "a=b");

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.shell("log warn").output())
                        .containsPattern("WARNING - Bundle: io.gregor.plugins - .*com.example.felix.cfg.*config:set"));
        assertThat(node.shell("log error").output()).doesNotContain("felix.cfg");
        Files.delete(file);
    }

    @Test
    void aBundleInstalledByHandIsListedAndJournalled(@TempDir Path folder) throws IOException {
        Path jar = bundle(folder.resolve("hand.jar"), "1.0.0");
        String id = succeed("felix:install " + jar).replaceAll("\\D", "");
        try {
            assertThat(succeed("plugin:list name=example.hand"))
                    .containsPattern("example.hand +1.0.0 +waiting .* hand.jar .*next start.*felix:start " + id);
            succeed("felix:start example.hand");
            bundle(jar, "1.1.0");
            succeed("felix:update " + id);
            assertThat(succeed("plugin:list"))
                    .containsPattern("example.hand +1.1.0 +live")
                    .doesNotContain("io.gregor.");
            assertThat(node.shell("plugin:remove example.hand").output()).contains("felix:uninstall " + id);
        } finally {
            succeed("felix:uninstall " + id);
        }

        assertThat(succeed("plugin:list")).doesNotContain("example.hand");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(succeed(
                                "change:list source=shell who=" + System.getProperty("user.name") + " example.hand"))
                        .containsSubsequence(
                                "uninstalled", "stopped", "started", "updated", "stopped", "started", "installed"));
        assertThat(node.shell("felix:install " + folder.resolve("none.jar")).status())
                .isEqualTo(1);
    }

    @Test
    void aListenerMovesToAnotherPort() throws IOException {
        int port = GregorProcess.freePort();
        succeed("listener:add MOVED 127.0.0.1:" + GregorProcess.freePort() + " --protocol PLAINTEXT");

        assertThat(succeed("listener:set MOVED port=" + port)).contains("applied");

        new Socket("127.0.0.1", port).close();
        assertThat(succeed("listener:set MOVED port=" + port)).startsWith("unchanged");
        assertThat(node.shell("listener:set MOVED prot=1").output()).contains("did you mean port?");
        succeed("listener:remove MOVED");
    }

    @Test
    void aChangeWithoutEffectIsNotCalledApplied() {
        assertThat(succeed("config:set max.connections.per.ip=777")).contains("applied");
        assertThat(succeed("config:set max.connections.per.ip=777")).startsWith("unchanged");
        assertThat(succeed("config:set nobody.owns=1"))
                .contains("has no effect")
                .doesNotContain("applied");
        succeed("config:unset max.connections.per.ip nobody.owns");
    }

    @Test
    void threadCountsGoInStepsAndComeBackWithOneUndo() {
        assertThat(node.shell("processors:set 16").output()).contains("half to double", "3, 6, 12, 16", "--stepwise");
        assertThat(succeed("shell:suggest -- processors:set 16 --st")).contains("--stepwise");
        assertThat(succeed("processors:set 16 --stepwise --dry-run")).contains("3, 6, 12, 16");
        assertProcessors(3);

        assertThat(succeed("processors:set 16 --stepwise")).contains("applied in steps: 3, 6, 12, 16");
        assertProcessors(16);

        assertThat(succeed("change:undo")).contains("one for each step");
        assertProcessors(3);
        assertThat(succeed("config:show num.network.threads")).containsPattern("this node +-");
    }

    @Test
    void anyStepNamesTheWholeChangeOfAnotherPool() {
        String change = succeed("config:set background.threads=2 --stepwise -o json")
                .replaceAll("(?s).*\"change\":(\\d+).*", "$1");

        succeed("change:undo " + (Long.parseLong(change) - 1));

        assertThat(succeed("config:show background.threads")).containsPattern("value +10\n");
        assertThat(node.shell("change:undo " + change).output()).contains("already undone");
    }

    @Test
    void theAdminApiNamesTheStepsToo() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            AlterConfigOp more =
                    new AlterConfigOp(new ConfigEntry("num.replica.fetchers", "5"), AlterConfigOp.OpType.SET);

            assertThatThrownBy(() -> admin.incrementalAlterConfigs(
                                    Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(more)))
                            .all()
                            .get())
                    .hasMessageContainingAll("half to double", "1, 2, 4, 5");
        }
    }

    private static void assertProcessors(int count) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(succeed("listener:list"))
                        .containsPattern("broker +PLAINTEXT .* open +" + count + " "));
    }

    private static Path bundle(Path jar, String version) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", "example.hand");
        headers.putValue("Bundle-Version", version);
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private static String succeed(String command) {
        Finished finished = node.shell(command);
        assertThat(finished.status()).as("%s: %s", command, finished.output()).isZero();
        return finished.output();
    }
}
