package io.gregor.tools.check;

import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.shared.text.PrintableStream;
import io.gregor.tools.options.CommandLine;
import io.gregor.tools.options.UsageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * {@code gregor check}: tells what a start would refuse, and what would change for a Kafka node. Owned by the main
 * thread. Exit status: 0, 1 if something stops the start or the move, 2 if the check could not be made.
 */
public final class CheckCommand {
    private CheckCommand() {}

    /** Runs the command. Reads the system properties {@code gregor.home} and {@code gregor.dist}. */
    public static void main(String[] args) {
        Path home =
                Path.of(System.getProperty("gregor.home", "")).toAbsolutePath().normalize();
        System.exit(run(List.of(args), home, System.getenv(), System.out, System.err));
    }

    static int run(List<String> args, Path home, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (CommandLine.asksForHelp(args)) {
            out.print(CheckArguments.USAGE);
            return 0;
        }
        PrintStream errors = PrintableStream.ofMessages(err);
        try {
            return new NodeCheck(CheckArguments.parse(args), home, environment, errors)
                    .run(PrintableStream.ofLines(out));
        } catch (UsageException | InvalidSettingsException refused) {
            errors.println("gregor check: " + refused.getMessage());
            return 2;
        } catch (RuntimeException fault) {
            errors.println("gregor check: " + fault);
            return 2;
        }
    }
}
