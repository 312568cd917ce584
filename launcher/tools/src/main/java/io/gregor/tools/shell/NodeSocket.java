package io.gregor.tools.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The shell's socket of a node. Each command has a connection of its own. Immutable.
 *
 * @param directory where the relative paths in commands begin; empty for none
 * @param conversation that of a prompt or script, which each reply changes; null for single commands
 * @param user shows a text of the node at a terminal, and tells whether the user agrees; null if nobody can be asked
 */
public record NodeSocket(
        Path path,
        String directory,
        @Nullable Conversation conversation,
        @Nullable Predicate<String> user) {
    /** What Java puts in place of bytes that it cannot decode. */
    private static final char UNDECODED = 0xFFFD;

    /** A socket for commands without relative paths. */
    public NodeSocket(Path path) {
        this(path, "", null, null);
    }

    /** The socket of the node that runs on this home. */
    public static NodeSocket of(Path home) {
        return new NodeSocket(home.resolve("run/gregor.sock"));
    }

    /** Returns the socket for commands whose relative paths begin in this directory. */
    public NodeSocket in(String workingDirectory) {
        return new NodeSocket(path, workingDirectory, conversation, user);
    }

    NodeSocket with(@Nullable Conversation other) {
        return new NodeSocket(path, directory, other, user);
    }

    /** Returns the socket of a user who confirms every loss, as the owner of a cluster for tests does. */
    public NodeSocket confirming() {
        return new NodeSocket(path, directory, conversation, losses -> true);
    }

    /** The same with a user to ask. */
    NodeSocket asking(Predicate<String> person) {
        return new NodeSocket(path, directory, conversation, person);
    }

    /** Sends one command line, or the words of a command. Prints the reply and returns its status. Fails if the node is frozen. */
    public int send(List<String> arguments, PrintStream out, PrintStream err) throws IOException {
        String session = conversation == null ? "" : "\0--session\0" + conversation.request();
        String request = "\0" + String.join("\0", arguments);
        // A zero separates the words of a request. In a script, it is the sign of UTF-16 without a byte order mark.
        if (request.indexOf(UNDECODED) >= 0 || arguments.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
            err.println("gregor: the command has bytes that are not valid text; use UTF-8 and a UTF-8 locale");
            return 2;
        }
        boolean tellsDirectory = !directory.isEmpty() && directory.indexOf(UNDECODED) < 0;
        String options = session + (tellsDirectory ? "\0--directory\0" + directory : "");
        return WatchedConnection.run(path, Watchdog.Timing.SYSTEM, connection -> {
            ShellReply reply = write(connection, (options + request).getBytes(UTF_8));
            if (!options.isEmpty()) {
                reply.skipAcknowledgement();
            }
            int status = reply.copyTo(out, err);
            if (conversation != null) {
                conversation.hear(reply.afterStatus());
            }
            return status;
        });
    }

    /** The end of the output ends a request, unless the user's answers have to follow it. */
    private ShellReply write(WatchedConnection connection, byte[] request) throws IOException {
        DataOutputStream out = new DataOutputStream(connection.output());
        Predicate<String> person = user;
        if (person == null) {
            out.write(request);
            connection.endOutput();
            return new ShellReply(connection.input());
        }
        out.write("\0--terminal\0".getBytes(UTF_8));
        out.writeInt(request.length);
        out.write(request);
        return new ShellReply(connection.input(), text -> {
            int answer = person.test(text) ? 'y' : 'n';
            try {
                out.write(answer);
            } catch (IOException late) {
                throw new IOException("it no longer waits for your answer, and has not made the change", late);
            }
        });
    }

    /** A command's status, and its output followed by its errors. */
    public record Reply(int status, List<String> lines) {}

    Reply ask(List<String> arguments) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, UTF_8);
        int status = send(arguments, both, both);
        return new Reply(status, bytes.toString(UTF_8).lines().toList());
    }

    /** Sends a command and collects its reply. A node that hangs causes an {@link IOException} after the limit. */
    public Reply ask(List<String> arguments, Duration limit) throws IOException {
        FutureTask<Reply> call = new FutureTask<>(() -> ask(arguments));
        new Thread(call, "gregor-shell-call").start();
        try {
            return call.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException fault ? fault : new IOException(failed);
        } catch (TimeoutException late) {
            throw new IOException("no answer within seconds=" + limit.toSeconds(), late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for an answer was interrupted", interrupted);
        } finally {
            call.cancel(true); // the interrupt closes the connection
        }
    }

    /** The message for a fault of {@link #send}. */
    String unreachable(IOException fault) {
        return "gregor: no node answers at " + path + ": " + fault.getMessage()
                + (fault instanceof SilentNodeException
                        ? "; the command may or may not have been carried out, and gregor status says what to do"
                        : "; start one with gregor start, or name its --home before the command");
    }
}
