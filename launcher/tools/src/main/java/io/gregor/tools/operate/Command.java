package io.gregor.tools.operate;

import io.gregor.tools.options.CommandLine;
import io.gregor.tools.options.UsageException;
import java.io.IOException;
import java.time.Duration;

/** One run of a command. Owned by the main thread. */
interface Command {
    int FAILED = 1;
    int MISUSED = 2;

    /** The length of a wait without a limit. */
    Duration FOREVER = Duration.ofSeconds(Integer.MAX_VALUE);

    /** The text of {@code --help}, from which the completion scripts also take the options. */
    String usage();

    /** Returns the exit status. */
    int run(CommandLine line) throws IOException, InterruptedException;

    /** The exit status if {@link #run} has thrown this. */
    default int statusAfter(Exception fault) {
        return fault instanceof UsageException ? MISUSED : FAILED;
    }
}
