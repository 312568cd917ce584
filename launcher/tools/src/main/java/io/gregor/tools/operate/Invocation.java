package io.gregor.tools.operate;

import io.gregor.tools.shell.NodeSocket;
import io.gregor.tools.shell.ShellClient;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a command works with. Immutable.
 *
 * @param home absolute and without links, as the node has it on its command line
 * @param script the {@code bin/gregor} that was called
 */
record Invocation(Path home, Path script, PrintStream out, PrintStream err, Clock clock) {
    RunFiles files() {
        return new RunFiles(home);
    }

    void requireNode() throws IOException {
        if (files().runningPid().isEmpty()) {
            throw new CommandException("no node runs on home=" + home);
        }
    }

    /** Runs a command as {@code gregor shell} does, and returns its status. */
    int shell(String command, List<String> arguments) {
        return ShellClient.run(home, words(command, arguments), out, err);
    }

    /** Runs a brief command, and prints nothing. If the node does not answer, the reply is a failure that says so. */
    NodeSocket.Reply ask(String command, List<String> arguments) {
        try {
            return NodeSocket.of(home).ask(words(command, arguments), Duration.ofSeconds(30));
        } catch (IOException fault) {
            return new NodeSocket.Reply(Command.FAILED, List.of("the node does not answer: " + fault.getMessage()));
        }
    }

    void note(String text) {
        err.println("gregor: " + text);
    }

    private static List<String> words(String command, List<String> arguments) {
        return Stream.concat(Stream.of(command), arguments.stream()).toList();
    }
}
