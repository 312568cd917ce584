package io.gregor.itest.longrun.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.gregor.itest.longrun.Patience;
import io.gregor.testkit.Commands;
import java.io.File;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Map;

/**
 * Immutable. The directory and the terminal of one node, whichever program it runs. The page's own commands start and
 * stop the node, since they are what is tested.
 */
final class Machine {
    enum Program {
        KAFKA,
        GREGOR
    }

    /** Notes the process that the commands have started with {@code &}, as Kafka's launcher notes its own. */
    private static final String NOTE_PID = "\n[ -z \"${!:-}\" ] || echo $! > node.pid";

    private final int id;
    private final Path directory;
    private final Map<String, String> variables;

    Machine(int id, Path directory, Map<String, String> shared) {
        this.id = id;
        this.directory = directory;
        variables = new HashMap<>(shared);
        variables.put("ID", String.valueOf(id));
        variables.put("CONFIG", config().toString());
        variables.put("GREGOR_HOME", directory.resolve("gregor").toString());
    }

    int id() {
        return id;
    }

    Path config() {
        return directory.resolve("server.properties");
    }

    Path data() {
        return directory.resolve("data");
    }

    /** What the running process is, by its command line. */
    Program program() {
        String command = run("ps -ww -o args= -p $(cat node.pid) | grep -oE ' (kafka.Kafka|io.gregor.launcher.Main) '");
        return command.contains("kafka.Kafka") ? Program.KAFKA : Program.GREGOR;
    }

    String run(Step step) {
        System.out.println("%tT node=%d step=%s".formatted(LocalTime.now(), id, step));
        return run(step.commands());
    }

    /** Runs the commands in bash, fails if one of them does, and returns their output. It stays in terminal.log. */
    String run(String commands) {
        Path log = directory.resolve("terminal.log");
        int before = Commands.text(log).length();
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands + NOTE_PID).directory(directory.toFile());
        bash.environment().putAll(variables);
        int status = Commands.run(bash, log, Patience.LIMIT);
        String output = Commands.text(log).substring(before);
        assertThat(status)
                .as("exit status on node=%d of%n%s%n%s", id, commands, output)
                .isZero();
        return output;
    }

    /** Kills the node, if one runs. */
    void kill() {
        File pid = directory.resolve("node.pid").toFile();
        if (pid.exists()) {
            ProcessHandle.of(Long.parseLong(contentOf(pid).strip())).ifPresent(ProcessHandle::destroyForcibly);
            pid.delete();
        }
    }
}
