package io.gregor.tools.shell;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;

/** Reads commands from a terminal, with editing, history and completion. Owned by the main thread. */
final class Prompt {
    private static final int HISTORY_LINES = 1_000;
    private static final int INTERRUPTED = 130;

    private Prompt() {}

    /** Returns the status of the last command. */
    static int converse(Session session) throws IOException {
        try (Terminal terminal = WatchScreen.openTerminal()) {
            Completion completion = new Completion(session.node());
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .appName("gregor")
                    .parser(completion)
                    .completer(completion)
                    .history(new PrivateHistory())
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .option(LineReader.Option.INSERT_TAB, false)
                    .variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
                    .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES)
                    .build();
            PrivateHistory.file(System.getenv()).ifPresent(file -> reader.setVariable(LineReader.HISTORY_FILE, file));
            session.out().println("help lists the commands, Tab completes, Ctrl-D leaves");
            int status = 0;
            for (String line = read(reader); !Session.isExit(line); line = read(reader)) {
                if (!line.isBlank()) {
                    status = execute(session, terminal, line);
                }
            }
            return status;
        }
    }

    private static String read(LineReader reader) {
        try {
            return reader.readLine("gregor> ");
        } catch (UserInterruptException discarded) {
            return "";
        } catch (EndOfFileException end) {
            return "exit";
        }
    }

    /** Neither Ctrl-C nor a node that restarts ends the conversation. */
    private static int execute(Session session, Terminal terminal, String line) {
        Thread main = Thread.currentThread();
        Terminal.SignalHandler before = terminal.handle(Terminal.Signal.INT, signal -> main.interrupt());
        try {
            return session.execute(List.of(line), watch -> new WatchScreen(terminal, session, watch).show());
        } catch (ClosedByInterruptException stopped) {
            session.err()
                    .println("\nno longer waiting; a change that has begun continues, change:list shows its result");
            return INTERRUPTED;
        } catch (IOException fault) {
            session.err().println(session.node().unreachable(fault));
            return 1;
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
            Thread.interrupted();
        }
    }
}
