package io.gregor.shell.internal.gogo;

import java.io.IOException;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;
import org.apache.felix.gogo.runtime.Closure;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.JobListener;
import org.apache.felix.service.command.Result;
import org.jspecify.annotations.Nullable;

/**
 * Prints the result of each statement of a command line when it ends. Gogo itself returns only the last one. Shared:
 * the threads of one session's jobs; Gogo starts the next statement after this listener has returned.
 */
public final class LineResults implements JobListener {
    private final PrintStream out;
    private final Redirections redirections;
    private final BooleanSupplier hasComplained;
    private volatile @Nullable IOException unwritten;

    private volatile boolean isLastFailed;
    private volatile boolean hasBrokenPipe;

    /**
     * Prints to this stream, or to the files of the redirections.
     *
     * @param hasComplained whether the running command has failed although it returns normally
     */
    public LineResults(PrintStream out, Redirections redirections, BooleanSupplier hasComplained) {
        this.out = out;
        this.redirections = redirections;
        this.hasComplained = hasComplained;
    }

    /** Whether a command has failed in the middle of a pipe, or the last statement has set a status, as grep does. */
    public boolean isFailure() {
        return isLastFailed || hasBrokenPipe;
    }

    /** Whether a command has failed in the middle of a pipe. */
    public boolean hasBrokenPipe() {
        return hasBrokenPipe;
    }

    /** Throws if the output of a command could not be written to its file. */
    public void requireWritten() {
        IOException fault = unwritten;
        if (fault != null) {
            throw new IllegalArgumentException(
                    "the command has run, but its output was not written: reason=" + fault + "; check the disk", fault);
        }
    }

    @Override
    public void jobChanged(Job job, Job.Status previous, Job.Status now) {
        if (now != Job.Status.Done) {
            return;
        }
        if (job.session().get(Closure.PIPE_EXCEPTION) != null) {
            hasBrokenPipe = true;
        }
        Result result = job.result();
        if (result == null) {
            return;
        }
        try {
            redirections.end(
                    job, result.error(), result.isSuccess() && !hasBrokenPipe && !hasComplained.getAsBoolean());
        } catch (IOException fault) {
            unwritten = fault;
        }
        if (job.parent() != null) {
            return;
        }
        isLastFailed = result.error() != 0;
        Object value = result.result();
        if (value != null && !isAssignment(job)) {
            out.print(text(job.session(), value));
            out.flush();
        }
    }

    /** Returns a result as whole lines. */
    static String text(CommandSession session, Object value) {
        String text = session.format(value, Converter.INSPECT).toString();
        return text.endsWith("\n") ? text : text + "\n";
    }

    private static boolean isAssignment(Job job) {
        return job.command() instanceof Parser.Statement statement
                && statement.tokens().size() > 1
                && Token.eq("=", statement.tokens().get(1));
    }
}
