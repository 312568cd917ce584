package io.gregor.shell.internal.status;

import io.gregor.internal.status.Condition;
import io.gregor.internal.status.Onset;
import io.gregor.shell.internal.change.JournalText;
import io.gregor.shell.internal.journal.Action;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the change with which clients began to fail. Immutable. */
record Causes(List<Action> actions) {
    /** A node writes its entry after the change has taken effect, and the clocks of nodes differ. */
    private static final long SLACK_MS = 5_000;

    /** Returns the condition with the change and its undo, if a change that is still in effect fits its onset. */
    Condition named(Condition condition) {
        return Optional.ofNullable(condition.onset())
                .flatMap(this::find)
                .map(cause -> condition
                        .withText("since change " + cause.id() + ": " + condition.text())
                        .withCommand("change:undo " + cause.id()))
                .orElse(condition);
    }

    /** Of several, it takes the last one before the first failure. One from just after that is the second choice. */
    private Optional<Action> find(Onset onset) {
        List<Pattern> subjects = onset.subjects().stream().map(Pattern::compile).toList();
        List<Action> fitting = actions.stream()
                .filter(one -> one.entry().isApplied() && one.undoneBy().isEmpty())
                .filter(one -> timeMs(one) >= onset.workedMs() - SLACK_MS && timeMs(one) <= onset.failedMs() + SLACK_MS)
                .filter(one -> keys(one).anyMatch(key -> subjects.stream()
                        .anyMatch(subject -> subject.matcher(key).matches())))
                .sorted(Comparator.comparingLong(Causes::timeMs))
                .toList();
        return fitting.stream()
                .filter(one -> timeMs(one) <= onset.failedMs())
                .reduce((earlier, later) -> later)
                .or(() -> fitting.stream().findFirst());
    }

    private static long timeMs(Action action) {
        return action.target().origin().entry().timeMs();
    }

    private static Stream<String> keys(Action action) {
        return JournalText.keys(action.target().origin().entry()).stream();
    }
}
