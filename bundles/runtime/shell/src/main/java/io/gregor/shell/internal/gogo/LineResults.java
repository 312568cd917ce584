package io.gregor.shell.internal.gogo;

import java.io.PrintStream;
import org.apache.felix.gogo.runtime.Closure;
import org.apache.felix.gogo.runtime.Parser;
import org.apache.felix.gogo.runtime.Token;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Job;
import org.apache.felix.service.command.JobListener;
import org.apache.felix.service.command.Result;

/**
 * Prints the result of each statement of a command line when it ends. Gogo itself returns only the last one. Shared:
 * the threads of one session's jobs; Gogo starts the next statement after this listener has returned.
 */
public final class LineResults implements JobListener {
    private final PrintStream out;
    private volatile boolean isLastFailed;
    private volatile boolean hasBrokenPipe;

    /** Prints to this stream. */
    public LineResults(PrintStream out) {
        this.out = out;
    }

    /** Whether a command has failed in the middle of a pipe, or the last statement has set a status, as grep does. */
    public boolean isFailure() {
        return isLastFailed || hasBrokenPipe;
    }

    /** Whether a command has failed in the middle of a pipe. */
    public boolean hasBrokenPipe() {
        return hasBrokenPipe;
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
        if (job.parent() != null || result == null) {
            return;
        }
        isLastFailed = result.error() != 0;
        Object value = result.result();
        if (value != null && !isAssignment(job)) {
            String text = job.session().format(value, Converter.INSPECT).toString();
            out.print(text.endsWith("\n") ? text : text + "\n");
            out.flush();
        }
    }

    private static boolean isAssignment(Job job) {
        return job.command() instanceof Parser.Statement statement
                && statement.tokens().size() > 1
                && Token.eq("=", statement.tokens().get(1));
    }
}
