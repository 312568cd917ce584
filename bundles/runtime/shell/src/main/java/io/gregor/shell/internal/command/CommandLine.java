package io.gregor.shell.internal.command;

import io.gregor.shell.internal.gogo.Conversation;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs commands. Shared: any thread. */
public interface CommandLine {
    /**
     * Runs a command to its end.
     *
     * @param arguments one command line in Gogo's syntax, or several words that reach the command unchanged
     * @param conversation null unless the command is a line of a prompt or script
     * @param output receives the output; the caller sees it at each flush and at the end
     * @param errors receives the error messages
     * @return 0 on success, 1 on failure, 2 if the command was not called as its help describes
     */
    int run(
            List<String> arguments,
            Caller caller,
            @Nullable Conversation conversation,
            OutputStream output,
            OutputStream errors);
}
