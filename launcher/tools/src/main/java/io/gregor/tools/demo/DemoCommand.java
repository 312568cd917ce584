package io.gregor.tools.demo;

import io.gregor.tools.options.CommandLine;
import io.gregor.tools.options.UsageException;
import java.io.PrintStream;
import java.util.List;

/**
 * {@code gregor demo}: starts a cluster on this machine, kills a leader, and checks that no record is lost. Owned by the
 * main thread. Exit status: 0, or 1 with one line on standard error that says why.
 */
public final class DemoCommand {
    private DemoCommand() {}

    /** Runs the command. The start script sets {@code gregor.dist}, and describes the terminal in {@code gregor.demo.*}. */
    public static void main(String[] args) throws InterruptedException {
        System.exit(run(List.of(args), System.out, System.err));
    }

    private static int run(List<String> args, PrintStream out, PrintStream err) throws InterruptedException {
        if (CommandLine.asksForHelp(args)) {
            out.print(DemoArguments.USAGE);
            return 0;
        }
        try {
            new DemoRun(DemoArguments.parse(args, Boolean.getBoolean("gregor.demo.interactive")), out).run();
            return 0;
        } catch (UsageException | DemoException failed) {
            err.println("gregor demo: " + failed.getMessage());
            return 1;
        }
    }
}
