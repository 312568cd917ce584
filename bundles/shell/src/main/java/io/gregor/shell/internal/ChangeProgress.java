package io.gregor.shell.internal;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.shell.internal.output.Details;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/** Waits for a change, prints its progress, and describes its outcome. Owned by the thread that runs the command. */
public final class ChangeProgress {
    private final ProgressWaiter waiter;

    /**
     * Creates a progress display for one command.
     *
     * @param console receives each progress line at once
     * @param progress returns the current progress, or an empty string
     * @param step how often to poll the progress
     */
    public ChangeProgress(PrintStream console, Supplier<String> progress, Duration step) {
        this.waiter = new ProgressWaiter(console, progress, step);
    }

    /**
     * Waits for the change and its follow-up work.
     *
     * @param preview describes the change with the given number, which is -1 in a dry run
     * @return the command's output
     * @throws IllegalArgumentException if the change is refused
     */
    public Details until(CompletableFuture<Outcome> change, boolean isDryRun, LongFunction<Preview> preview) {
        Outcome outcome =
                waiter.until(change, "the change is still being prepared or stored, change:list shows its result");
        if (outcome.error().isFailure()) {
            throw new IllegalArgumentException(refusal(outcome, isDryRun));
        }
        Preview changed = preview.apply(outcome.number());
        if (isDryRun) {
            return result(changed, null, true, "dry run: it can be done, nothing was changed");
        }
        String report = waiter.until(
                outcome.after(),
                "change=" + outcome.number()
                        + " is applied, its follow-up work continues: listener:list shows it, change:show "
                        + outcome.number() + " shows the report when it ends");
        String message = "change " + outcome.number() + " applied" + (report.isEmpty() ? "" : "\n" + report);
        return result(changed, outcome.number(), false, message);
    }

    /** The result of a command that has nothing to change. */
    public static Details unchanged(boolean isDryRun) {
        return result(Preview.none(), null, isDryRun, "nothing to change, the values are already in effect");
    }

    private static Details result(Preview changed, @Nullable Long number, boolean isDryRun, String message) {
        return new Details()
                .printLines(changed.text().isEmpty() ? message : changed.text() + "\n" + message)
                .with("change", number)
                .with("dryRun", isDryRun)
                .with("changes", changed.changes())
                .with("message", message);
    }

    private static String refusal(Outcome outcome, boolean isDryRun) {
        ApiError error = outcome.error();
        String reason = error.message() == null ? error.error().message() : error.message();
        String number =
                outcome.number() < 0 || isDryRun ? "" : ", it is change " + outcome.number() + " in change:list";
        boolean isUnknown = error.error() == Errors.REQUEST_TIMED_OUT && !isDryRun;
        String head = isUnknown ? "not known yet whether it is in effect: " : "refused, nothing was changed: ";
        return head + ProgressWaiter.oneLine(reason) + number;
    }
}
