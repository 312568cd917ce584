package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.launcher.shell.NodeSocket;
import io.gregor.launcher.shell.Session;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** The program behind {@code gregor shell}. Exits with the status of the last command. Owned by the main thread. */
public final class ShellClient {
    private ShellClient() {}

    /** Takes the words of a command, or one command line. Without arguments, reads lines from standard input. */
    public static void main(String[] args) {
        Path home = Path.of(System.getProperty("gregor.home", "."));
        NodeSocket node = new NodeSocket(home.resolve("run/gregor.sock"));
        PrintStream err = new PrintStream(System.err, true, UTF_8);
        Session session = new Session(node, new PrintStream(System.out, true, UTF_8), err);
        int status = 1;
        try {
            status = session.run(List.of(args), Boolean.getBoolean("gregor.shell.terminal"));
        } catch (IOException fault) {
            err.println(node.unreachable(fault));
        }
        if (status == 1) {
            new FailureFile(home).awaitReason().ifPresent(why -> err.println("gregor: the node has ended: " + why));
        }
        System.exit(status);
    }

    /** Sends one command line, copies its output and its errors to one stream, and returns its status. */
    static int send(Path socket, String command, PrintStream out) throws IOException {
        return new NodeSocket(socket).send(List.of(command), out, out);
    }
}
