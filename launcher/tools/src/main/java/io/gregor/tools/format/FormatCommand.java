package io.gregor.tools.format;

import io.gregor.internal.storage.StorageFaultException;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.tools.options.UsageException;
import java.io.PrintStream;
import java.util.List;
import org.apache.kafka.metadata.storage.FormatterException;

/**
 * {@code gregor format}: formats a node's log directories by hand, with the options of Kafka's
 * {@code kafka-storage.sh}. Owned by the main thread. Exit status: 0, or 1 with one line on standard error that says
 * why.
 */
public final class FormatCommand {
    private FormatCommand() {}

    /** Runs the command. Reads the system properties {@code gregor.home} and {@code gregor.dist}. */
    public static void main(String[] args) {
        System.exit(run(List.of(args), System.out, System.err));
    }

    static int run(List<String> args, PrintStream out, PrintStream err) {
        try {
            return StorageCommands.run(FormatArguments.parse(args), out);
        } catch (UsageException | InvalidSettingsException | FormatterException | StorageFaultException refused) {
            err.println("gregor format: " + refused.getMessage());
            return 1;
        } catch (Exception fault) {
            err.println("gregor format: " + fault);
            return 1;
        }
    }
}
