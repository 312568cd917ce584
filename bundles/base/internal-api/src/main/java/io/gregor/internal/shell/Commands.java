package io.gregor.internal.shell;

import io.gregor.internal.change.LiveConfig.Proposal;
import java.util.List;
import java.util.function.Consumer;

/** Runs shell commands for another bundle, which has checked the user's rights. Shared: any thread. */
public interface Commands {
    /** The start of the note of a table that is too large. */
    String ROWS_LEFT_OUT = "rows are left out";

    /**
     * What a command has printed.
     *
     * @param status 0 for success, 1 for a failure, 2 for wrong usage
     */
    record Result(int status, String output, String errors) {}

    /**
     * Runs one command on the calling thread, and blocks until it ends.
     *
     * @param user who the journal names as the author of a change
     * @param source what the journal names as its source, such as {@code console}
     * @param words the command's name and arguments, which are never interpreted as Gogo syntax
     * @param rights what the user may do to topics and groups
     * @param check receives each change of settings before the node prepares it, also that of an undo; it refuses one
     *     with an {@link IllegalArgumentException}
     */
    Result run(String user, String source, List<String> words, PluginRoutes.Invoker rights, Consumer<Proposal> check);
}
