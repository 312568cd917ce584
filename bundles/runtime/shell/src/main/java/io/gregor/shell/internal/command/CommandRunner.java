package io.gregor.shell.internal.command;

import io.gregor.shared.text.Printable;
import io.gregor.shared.text.PrintableStream;
import io.gregor.shell.internal.gogo.Conversation;
import io.gregor.shell.internal.gogo.LineParser;
import io.gregor.shell.internal.gogo.LineResults;
import io.gregor.shell.internal.gogo.Redirections;
import io.gregor.shell.internal.gogo.Variables;
import io.gregor.shell.internal.output.StatusException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.felix.gogo.runtime.CommandNotFoundException;
import org.apache.felix.gogo.runtime.Parser.Program;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one command in a Gogo session of its own, without standard input. Shared: any thread.
 *
 * <p>Gogo looks a name up among the session's variables before it searches the commands. The runner uses this to put a
 * {@link CheckedCommand} in front of each command that is called.
 */
public final class CommandRunner implements CommandLine {
    private static final int FAILED = StatusException.FAILED;

    /** The scopes that Gogo searches for a short name: none, because it would run the first match. */
    private static final String NO_SCOPE = "-";

    /** A part of a command line that may be a command's name. */
    private static final Pattern NAME = Pattern.compile("[^\\s;|&(){}<>]+");

    /** The words that Gogo can convert to a number and back without changing them. */
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d{0,17}");

    private final CommandProcessor processor;
    private final CommandPages pages;

    /** Runs commands on a processor. */
    public CommandRunner(CommandProcessor processor, CommandPages pages) {
        this.processor = processor;
        this.pages = pages;
    }

    @Override
    public int run(
            List<String> arguments,
            Caller caller,
            @Nullable Conversation conversation,
            OutputStream output,
            OutputStream errors) {
        return run(new Call(arguments, arguments.size() == 1, conversation), caller, output, errors);
    }

    /** Runs a command that belongs to no prompt or script. */
    public int run(List<String> arguments, Caller caller, OutputStream output, OutputStream errors) {
        return run(arguments, caller, null, output, errors);
    }

    private record Call(
            List<String> arguments,
            boolean isLine,
            @Nullable Conversation conversation) {}

    private int run(Call call, Caller caller, OutputStream output, OutputStream errors) {
        WatchedOutput watched = new WatchedOutput(errors);
        try (PrintStream out = PrintableStream.ofLines(output);
                PrintStream err = PrintableStream.ofMessages(watched);
                Redirections redirections = new Redirections(caller::resolve);
                CommandSession session = processor.createSession(InputStream.nullInputStream(), out, err)) {
            session.put("SCOPE", NO_SCOPE);
            session.put(CommandSession.OPTION_NO_GLOB, true);
            caller.enter(session);
            CommandNames.add(session, pages.ofPlugins());
            session.put(CheckedCommand.ERRORS, err);
            session.put(Redirections.VARIABLE, redirections);
            if (output instanceof Abandonment client) {
                session.put(Abandonment.VARIABLE, client);
            }
            LineParser parser = new LineParser(redirections);
            Variables variables = new Variables(session, parser);
            Optional<Conversation> conversation = Optional.ofNullable(call.conversation());
            int status = reportingFailure(session, err, () -> {
                conversation.ifPresent(variables::restore);
                return execute(session, call, parser, redirections, watched);
            });
            conversation.ifPresent(own -> variables.keep(own, err));
            return status;
        }
    }

    /** Runs a line in steps, because Gogo would go on after a broken pipe, or after a failure of Felix's commands. */
    private int execute(
            CommandSession session, Call call, LineParser parser, Redirections redirections, WatchedOutput errors)
            throws Exception {
        CommandNames names = CommandNames.of(session);
        String first = call.arguments().get(0);
        if (call.isLine()) {
            bindNames(session, names, first + "\n" + parser.closures());
        } else if (!bindCall(session, names, call.arguments())) {
            return refuseName(first, names, (PrintStream) session.get(CheckedCommand.ERRORS));
        }
        LineResults results = new LineResults(session.getConsole(), redirections, errors::hasFelixFailed);
        session.setJobListener(results);
        for (Program step : parser.steps(call.isLine() ? withPercents(first) : Variables.CALL, call.conversation())) {
            errors.begin(call.isLine() ? step.tokens().get(0).toString() : first);
            session.execute(step);
            results.requireWritten();
            if (results.hasBrokenPipe() || errors.hasFelixFailed()) {
                return FAILED;
            }
            if (session.get(CheckedCommand.STATUS) instanceof Integer status) {
                return status;
            }
        }
        return results.isFailure()
                        || (call.conversation() != null && !call.conversation().isComplete())
                ? FAILED
                : 0;
    }

    private static int reportingFailure(CommandSession session, PrintStream err, Callable<Integer> command) {
        try {
            return command.call();
        } catch (CommandNotFoundException unknown) {
            return refuseName(unknown.getCommand(), CommandNames.of(session), err);
        } catch (InterruptedException late) {
            err.println("command took too long, or the node stops; change:list shows whether a change was made");
            return FAILED;
        } catch (StatusException special) {
            err.println(message(special));
            return special.status();
        } catch (Exception failed) {
            err.println(message(failed));
            return FAILED;
        }
    }

    private void bindNames(CommandSession session, CommandNames names, String line) {
        Map<String, Function> commands = new HashMap<>();
        NAME.matcher(line)
                .results()
                .map(MatchResult::group)
                .forEach(typed ->
                        find(session, names, typed).ifPresent(command -> commands.put(variable(typed), command)));
        commands.forEach(session::put);
    }

    /** Gogo also finds a short name as {@code *:name}. A variable {@code echo} would turn its trace on. */
    private static String variable(String typed) {
        return typed.contains(":") ? typed : "*:" + typed;
    }

    /**
     * Binds the words to their command, so that Gogo's parser never sees them. A number is passed as a token, for which
     * Gogo prefers a method with a numeric parameter.
     *
     * @return whether the first word names a command
     */
    private boolean bindCall(CommandSession session, CommandNames names, List<String> words) {
        List<Object> values = new ArrayList<>();
        words.stream().skip(1).forEach(word -> values.add(NUMBER.matcher(word).matches() ? new Token(word) : word));
        Optional<Function> found = find(session, names, words.get(0));
        found.ifPresent(command -> session.put(Variables.CALL, (Function) (own, none) -> command.execute(own, values)));
        return found.isPresent();
    }

    private Optional<Function> find(CommandSession session, CommandNames names, String typed) {
        return names.resolve(typed)
                .flatMap(name -> session.get(name) instanceof Function command
                        ? Optional.of(new CheckedCommand(name, command, pages))
                        : Optional.empty());
    }

    /**
     * Escapes a percent sign after a digit. Outside single quotes, Gogo would read it as the start of an expression.
     */
    private static CharSequence withPercents(String command) {
        StringBuilder text = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < command.length(); i++) {
            char letter = command.charAt(i);
            isQuoted ^= letter == '\'';
            boolean isPercent = letter == '%' && !isQuoted && i > 0 && Character.isDigit(command.charAt(i - 1));
            text.append(isPercent ? "\\%" : letter);
        }
        return text;
    }

    /** Explains why a name runs no command, and returns the status. Shows nothing that could be a secret value. */
    private static int refuseName(String typed, CommandNames names, PrintStream err) {
        if (typed.contains(" ")) {
            err.println("the first of several arguments must be a command's name alone;"
                    + " pass each word as an argument, or the whole line as one");
            return StatusException.MISUSED;
        }
        List<String> meant = names.withFunction(typed);
        if (!meant.isEmpty()) {
            err.println("command=" + typed + " needs its scope, type " + String.join(" or ", meant));
            return StatusException.MISUSED;
        }
        String hint =
                names.nearest(typed).map(name -> "did you mean " + name + "? ").orElse("");
        err.println("unknown command=" + Printable.abridged(typed.split("=", 2)[0]) + ", "
                + names.missingPlugin(typed).orElse(hint + "help lists all"));
        return FAILED;
    }

    /**
     * Gregor's commands report bad input with an IllegalArgumentException, so only its message is shown. Other
     * exceptions are shown with their type. Gogo wraps errors in an InvocationTargetException.
     */
    static String message(Exception failed) {
        String message = failed.getMessage();
        if (message != null && failed instanceof IllegalArgumentException) {
            return Printable.abridged(message);
        }
        return Printable.abridged(
                String.valueOf(failed instanceof InvocationTargetException ? failed.getCause() : failed));
    }

    /** Notices the failure of a command of Felix, which prints its error and returns normally. */
    private static final class WatchedOutput extends FilterOutputStream {
        private volatile boolean isWritten;
        private volatile boolean isOfFelix;

        WatchedOutput(OutputStream out) {
            super(out);
        }

        void begin(String command) {
            isWritten = false;
            isOfFelix = command.startsWith("felix:");
        }

        boolean hasFelixFailed() {
            return isWritten && isOfFelix;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            isWritten = true;
            out.write(bytes, offset, length);
        }
    }
}
