package io.gregor.shell.internal.change;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.ConfigEdit;
import io.gregor.shell.internal.JournalText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes a change of settings through the check of a caller who may not make every change. Immutable. */
public final class CheckedChanges {
    private CheckedChanges() {}

    /**
     * Returns the proposal of an edit.
     *
     * @throws IllegalArgumentException if the caller may not make it
     */
    public static Proposal of(Caller caller, ConfigEdit edit, boolean isDryRun) {
        Proposal proposal = edit.proposal(caller, isDryRun);
        Consumer<Proposal> check = caller.check();
        if (check != null) {
            check.accept(proposal);
        }
        return proposal;
    }

    /**
     * Returns the number to undo. For a caller with a check it is never -1, so that the node undoes the change that was
     * checked and not a newer one.
     *
     * @param number a change, or -1 for the last one
     * @throws IllegalArgumentException if the caller may not undo it
     */
    public static long undo(Caller caller, List<JournalEntry> journal, long number, boolean isDryRun) {
        Consumer<Proposal> check = caller.check();
        if (check == null) {
            return number;
        }
        JournalEntry entry = journal.stream()
                .filter(one -> number < 0 ? JournalText.isLast(one) : one.number() == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        number < 0
                                ? "there is no change of settings to undo"
                                : "change " + number + " is not in the journal"));
        Map<String, @Nullable String> values = new TreeMap<>();
        entry.after().keySet().forEach(key -> values.put(key, null));
        values.putAll(entry.before());
        check.accept(new Proposal(caller.user(), caller.source(), entry.scope(), values, isDryRun));
        return entry.number();
    }
}
