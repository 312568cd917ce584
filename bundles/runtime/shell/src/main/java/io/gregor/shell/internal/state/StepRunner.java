package io.gregor.shell.internal.state;

import io.gregor.internal.shell.Invoker;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.DeclaredCommand;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.output.StatusException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs steps as their user would: each with the checks of its command and, over HTTP, of its route. Owned by the thread that
 * runs the command.
 */
record StepRunner(Invocation call, Function<String, Optional<DeclaredCommand>> commands, StateCalls nodes, int nodeId) {
    /**
     * What is known of a step before it runs. Immutable.
     *
     * @param refusal why its dry run has failed; empty if it has passed, or was not possible
     */
    record Checked(Step step, List<String> warnings, List<String> losses, String refusal) {
        /** Whether its dry run has passed, and has found nothing to lose. */
        boolean isHarmless() {
            return step.check() != Step.Check.IMPOSSIBLE && refusal.isEmpty() && losses.isEmpty();
        }

        /** Whether it would fail whatever runs before it. */
        boolean isRefused() {
            return !refusal.isEmpty() && step.check() == Step.Check.DECISIVE;
        }
    }

    Checked check(Step step) {
        String refusal = step.trial()
                .map(trial ->
                        dryRun(new Step(step.stage(), trial, step.origin())).refusal())
                .orElse("");
        return refusal.isEmpty()
                ? dryRun(step)
                : new Checked(step.with(Step.Check.DECISIVE), List.of(), List.of(), refusal);
    }

    private Checked dryRun(Step step) {
        Outcome outcome = Outcome.NONE;
        String refusal = "";
        try {
            outcome = step.check() == Step.Check.IMPOSSIBLE ? outcome : run(step, true);
        } catch (IllegalArgumentException refused) {
            refusal = String.valueOf(refused.getMessage()).replaceFirst("^refused, nothing was changed: ", "");
            step = StatusException.kindOf(refused) == StatusException.Kind.DENIED
                    ? step.with(Step.Check.DECISIVE)
                    : step;
        }
        List<String> found = outcome.losses();
        String planned = Stream.of(step.command().loss().split("; "))
                .filter(part -> !found.contains(part))
                .collect(Collectors.joining("; "));
        List<String> losses = Stream.concat(Stream.of(planned), found.stream())
                .filter(line -> !line.isEmpty())
                .toList();
        return new Checked(
                step,
                outcome.warnings().stream()
                        .filter(line -> !losses.contains(line))
                        .toList(),
                losses,
                refusal);
    }

    /** Runs a step, or throws an {@link IllegalArgumentException} with the reason. */
    Outcome run(Step step, boolean isDryRun) {
        Caller user = call.caller();
        if (step.stage().changesCode() && !user.isOwnUser()) {
            throw new StatusException(
                    StatusException.Kind.DENIED,
                    "not allowed to change code over HTTP; run this on a node: gregor shell " + step.text());
        }
        String name = step.command().command();
        DeclaredCommand command = commands.apply(name)
                .orElseThrow(() -> new IllegalArgumentException("command=" + name + " does not exist on this node"));
        List<String> words = step.command().with("--dry-run", isDryRun).words();
        // The user has been asked about all steps at once.
        Caller caller = user.unasked();
        Supplier<Outcome> run = () -> isElsewhere(step)
                ? nodes.runOn(step.node(), caller, name, words).visibleTo(user)
                : Outcome.ofRun(command, words, caller, isDryRun ? Invocation.nowhere() : call.console());
        Invoker route = user.rights();
        return route == null ? run.get() : route.throughRoute(command.spec(), words, run);
    }

    boolean isElsewhere(Step step) {
        return step.node() != Step.HERE && step.node() != nodeId;
    }
}
