package io.gregor.shell.internal.change;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.UndoObstacle;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.ProgressWaiter;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.StatusException;
import io.gregor.shell.internal.output.WarningText;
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
    private final String place;

    /**
     * Creates a progress display for one command.
     *
     * @param console receives each progress line at once
     * @param progress returns the current progress, or an empty string
     * @param step how often to poll the progress
     */
    public ChangeProgress(PrintStream console, Supplier<String> progress, Duration step) {
        this(new ProgressWaiter(console, progress, step), "");
    }

    private ChangeProgress(ProgressWaiter waiter, String place) {
        this.waiter = waiter;
        this.place = place;
    }

    /** The same for a change of all nodes, whose follow-up work only this node reports. */
    public ChangeProgress ofCluster() {
        return new ChangeProgress(waiter, " (on this node)");
    }

    /**
     * Waits for the change and its follow-up work.
     *
     * @param preview describes the change with the given number, which is -1 in a dry run
     * @return the command's output
     * @throws IllegalArgumentException if the change is refused
     */
    public Details until(CompletableFuture<Outcome> change, boolean isDryRun, LongFunction<Preview> preview) {
        return until(change, isDryRun, preview, () -> "applied");
    }

    /** As {@link #until(CompletableFuture, boolean, LongFunction)}; {@code verdict} says what the change has done. */
    public Details until(
            CompletableFuture<Outcome> change,
            boolean isDryRun,
            LongFunction<Preview> preview,
            Supplier<String> verdict) {
        Outcome outcome = accepted(change, isDryRun);
        Preview changed = preview.apply(outcome.number());
        if (isDryRun) {
            return warned(result(changed, null, true, "dry run: it can be done, nothing was changed"), outcome);
        }
        String done = "change " + outcome.number() + " " + Printable.of(verdict.get());
        String followUp = report(outcome);
        // A part may report a loss for the journal's sake too, where the Admin API has no other place for it.
        String report = outcome.losses().stream().map(WarningText::line).anyMatch(followUp::equals) ? "" : followUp;
        return warned(
                result(changed, outcome.number(), false, report.isEmpty() ? done : done + "\n" + report + place),
                outcome);
    }

    /** Adds the warnings of a change to a command's output. */
    public static Details warned(Details result, Outcome outcome) {
        result.lockingOut(outcome.lockedOut());
        return outcome.warnings().isEmpty()
                ? result
                : result.withWarnings(outcome.warnings()).withLosses(outcome.losses());
    }

    /**
     * Waits for a change and its follow-up work, and returns its outcome.
     *
     * @throws IllegalArgumentException if the change is refused
     */
    public Outcome finish(CompletableFuture<Outcome> change, boolean isDryRun) {
        Outcome outcome = accepted(change, isDryRun);
        if (!isDryRun) {
            report(outcome);
        }
        return outcome;
    }

    private Outcome accepted(CompletableFuture<Outcome> change, boolean isDryRun) {
        Outcome outcome =
                waiter.until(change, "the change is still being prepared or stored, change:list shows its result");
        if (outcome.error().isFailure()) {
            throw refusal(outcome, isDryRun);
        }
        return outcome;
    }

    private String report(Outcome outcome) {
        return waiter.until(
                outcome.after(),
                "change=" + outcome.number()
                        + " is applied, its follow-up work continues: listener:list shows it, change:show "
                        + outcome.number() + " shows the report when it ends");
    }

    /** The result of a command that has nothing to change. */
    public static Details unchanged(boolean isDryRun) {
        return result(Preview.none(), null, isDryRun, "unchanged: nothing to change, the values are already in effect");
    }

    /** The output of a command that changes settings. */
    public static Details result(Preview changed, @Nullable Long number, boolean isDryRun, String message) {
        return new Details()
                .printLines(changed.text().isEmpty() ? message : changed.text() + "\n" + message)
                .with("change", number)
                .with("dryRun", isDryRun)
                .with("changes", changed.changes())
                .with("message", message);
    }

    private static StatusException refusal(Outcome outcome, boolean isDryRun) {
        ApiError error = outcome.error();
        String reason = error.message() == null ? error.error().message() : error.message();
        String number = outcome.number() < 0 ? "" : ", it is change " + outcome.number() + " in change:list";
        boolean isUnknown = error.error() == Errors.REQUEST_TIMED_OUT && !isDryRun;
        String head = isUnknown ? "not known yet whether it is in effect: " : "refused, nothing was changed: ";
        return new StatusException(
                isUnknown ? StatusException.Kind.UNKNOWN_OUTCOME : kind(outcome),
                head + ProgressWaiter.oneLine(reason) + number);
    }

    private static StatusException.Kind kind(Outcome refused) {
        if (refused.obstacle() != null) {
            return refused.obstacle() == UndoObstacle.AS_BEFORE
                    ? StatusException.Kind.ALREADY_DONE
                    : StatusException.Kind.CANNOT_UNDO;
        }
        return StatusException.kindOf(refused.error().exception());
    }
}
