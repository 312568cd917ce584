package io.gregor.shell.internal.change;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The changes that one command has made in steps. Each is an ordinary change in the journal. One more entry follows
 * them with the id of the same command, so that they are undone together, also after a restart. Immutable.
 *
 * @param entry the entry that follows them
 * @param open the steps that are not undone, newest first
 */
public record StepGroup(JournalEntry entry, List<JournalEntry> open) {
    /** The {@link EntryContext#KIND} of the entry that follows the steps. */
    public static final String KIND = "stepwise";

    /** How the result of that entry begins. Release 0.4 finds the steps by it. */
    public static final String RESULT = "applied stepwise, as changes ";

    /** The result of the entry for these changes. */
    public static String result(List<Long> steps) {
        return RESULT + steps.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /**
     * Finds the group of a change.
     *
     * @param journal newest first
     * @param number that of a step or of the group's entry
     */
    public static Optional<StepGroup> of(List<JournalEntry> journal, long number) {
        return journal.stream()
                .filter(StepGroup::isGroup)
                .filter(entry -> entry.number() == number || hasStep(journal, entry, number))
                .findFirst()
                .map(entry -> new StepGroup(
                        entry,
                        journal.stream()
                                .filter(step -> isStep(entry, step) && isOpen(step))
                                .toList()))
                .or(() -> ofUndo(journal, number));
    }

    /** Finds the undos of a group's steps, which are a group again. Its entry spans all of them. */
    private static Optional<StepGroup> ofUndo(List<JournalEntry> journal, long number) {
        List<JournalEntry> all = siblings(journal, number);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        JournalEntry last = all.get(0);
        return Optional.of(new StepGroup(
                last.with(all.get(all.size() - 1).before(), last.after(), last.result()),
                all.stream().filter(step -> !step.isUndone()).toList()));
    }

    /** Returns the steps that were made or undone together with this one, newest first; none if it is no step. */
    private static List<JournalEntry> siblings(List<JournalEntry> journal, long number) {
        for (JournalEntry entry : journal) {
            if (hasStep(journal, entry, number)) {
                return journal.stream().filter(step -> isStep(entry, step)).toList();
            }
            if (entry.number() == number && entry.isUndo()) {
                List<Long> undone = siblings(journal, entry.context().undoes()).stream()
                        .map(JournalEntry::number)
                        .toList();
                return journal.stream()
                        .filter(undo -> undo.isApplied()
                                && undone.contains(undo.context().undoes()))
                        .toList();
            }
        }
        return List.of();
    }

    private static boolean isGroup(JournalEntry entry) {
        return entry.context().note(EntryContext.KIND).equals(KIND);
    }

    private static boolean hasStep(List<JournalEntry> journal, JournalEntry group, long number) {
        return isGroup(group) && journal.stream().anyMatch(step -> step.number() == number && isStep(group, step));
    }

    private static boolean isStep(JournalEntry group, JournalEntry step) {
        return step.isOfSettings()
                && step.isApplied()
                && !group.context().command().isEmpty()
                && step.context().command().equals(group.context().command());
    }

    private static boolean isOpen(JournalEntry entry) {

        return entry.isOfSettings() && entry.isApplied() && !entry.isUndo() && !entry.isUndone();
    }
}
