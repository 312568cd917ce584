package io.gregor.shell.internal.gogo;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.gregor.shared.text.Printable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Parser.Program;
import org.apache.felix.gogo.runtime.Parser.Statement;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files behind {@code >} and {@code >>} once their command has succeeded. Gogo would empty the file first, leave out the
 * command's result, and begin a relative path in the node's directory. So Gogo gets a temporary file in place of the user's file.
 * Shared: the threads of one session's jobs.
 */
public final class Redirections implements Function, AutoCloseable {
    /** The session variable with this function, which runs each statement that has an output file. */
    public static final String VARIABLE = ".gregor.redirect";

    private static final Pattern OUTPUT = Pattern.compile("[0-9&]?>>?");

    private final UnaryOperator<String> paths;

    /** By temporary file. */
    private final Map<Path, Redirection> parsed = new ConcurrentHashMap<>();

    /** The last exit status of each statement that writes a temporary file. A closure does not pass that status on. */
    private final Map<Object, Integer> statuses = Collections.synchronizedMap(new IdentityHashMap<>());

    private final Queue<Pending> pending = new ConcurrentLinkedQueue<>();

    private record Redirection(Statement statement, String operator) {}

    /** The output of a statement, while the job runs whose pipe the statement is part of. */
    private record Pending(Job job, Redirection redirection, Path temporary, Path file) {
        boolean isStandardOutput() {
            return redirection.operator().matches("[1&]?>+");
        }
    }

    /** Takes a function that resolves a typed path against the user's working directory. */
    public Redirections(UnaryOperator<String> paths) {
        this.paths = paths;
    }

    /** Turns {@code lb > FILE} into a call of this function with {@code {lb > TEMPORARY} TEMPORARY FILE}. */
    Statement rewritten(Statement statement) {
        List<Token> redirections = new ArrayList<>(statement.redirections());
        Statement inner = new Statement(statement, statement.tokens(), redirections);
        List<Token> files = new ArrayList<>();
        for (int at = 1; at < redirections.size(); at++) {
            String operator = redirections.get(at - 1).toString();
            if (OUTPUT.matcher(operator).matches()) {
                Token temporary = new Token("'" + newTemporary(new Redirection(inner, operator)) + "'");
                files.add(temporary);
                files.add(redirections.set(at, temporary));
            }
        }
        if (files.isEmpty()) {
            return statement;
        }
        statuses.put(inner, 0);
        files.addAll(
                0, List.of(new Token(VARIABLE), new Parser.Closure(statement, new Program(statement, List.of(inner)))));
        return new Statement(statement, files, List.of());
    }

    private Path newTemporary(Redirection redirection) {
        try {
            Path temporary = Files.createTempFile("gregor-shell", null);
            parsed.put(temporary, redirection);
            return temporary;
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Override
    public @Nullable Object execute(CommandSession session, List<Object> arguments) throws Exception {
        List<Pending> outputs = new ArrayList<>();
        for (int at = 1; at < arguments.size(); at += 2) {
            Path temporary = Path.of(arguments.get(at).toString());
            Redirection redirection = Objects.requireNonNull(parsed.get(temporary));
            outputs.add(new Pending(Job.Utils.current(), redirection, temporary, writable(arguments.get(at + 1))));
            Files.write(temporary, new byte[0]);
        }
        pending.addAll(outputs);
        // Without arguments, a closure has those of the closure around it.
        Object result = ((Function) arguments.getFirst()).execute(session, null);
        Statement statement = outputs.getFirst().redirection().statement();
        int status = statuses.getOrDefault(statement, 0);
        // Within a closure, grep returns whether a line has matched. That result is a status, and no output.
        if (result instanceof Boolean hasMatched
                && statement.tokens().getFirst().toString().matches("(gogo:)?grep")) {
            status = hasMatched ? 0 : 1;
            result = null;
        }
        Process.Utils.current().error(status);
        List<Pending> standard =
                outputs.stream().filter(Pending::isStandardOutput).toList();
        for (Pending output : standard) {
            Files.writeString(output.temporary(), result == null ? "" : LineResults.text(session, result), APPEND);
        }
        return standard.isEmpty() ? result : null;
    }

    /** Refuses a file that cannot be written, before the command changes anything. */
    private Path writable(@Nullable Object name) {
        Path file = Path.of(paths.apply(Objects.toString(name, ""))).toAbsolutePath();
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : file.resolveSibling("."))) {
            throw new IllegalArgumentException("the node cannot write file=" + Printable.of(file.toString())
                    + "; name another file, or redirect the output of gregor shell itself");
        }
        return file;
    }

    /** Writes the files of a job that has ended. A move would change a file's owner and permissions, and replace a link. */
    void end(Job job, int status, boolean hasSucceeded) throws IOException {
        statuses.replace(job.command(), status);
        List<Pending> ofJob =
                pending.stream().filter(output -> output.job().equals(job)).toList();
        pending.removeAll(ofJob);
        for (Pending output : ofJob) {
            if (hasSucceeded || !output.isStandardOutput()) {
                try (OutputStream file = Files.newOutputStream(
                        output.file(),
                        CREATE,
                        output.redirection().operator().endsWith(">>") ? APPEND : TRUNCATE_EXISTING)) {
                    Files.copy(output.temporary(), file);
                }
            }
        }
    }

    @Override
    public void close() {
        parsed.keySet().forEach(temporary -> temporary.toFile().delete());
    }
}
