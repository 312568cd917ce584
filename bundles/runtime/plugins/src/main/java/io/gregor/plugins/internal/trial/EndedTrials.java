package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.Journal.State;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds in the journal the trials that were still running when the node last stopped. Immutable. */
public final class EndedTrials {
    private EndedTrials() {}

    /**
     * Returns the entries with which these trials began. Each has one subject.
     *
     * @param entries the journal, newest entry first
     */
    public static List<JournalEntry> in(List<JournalEntry> entries) {
        Set<String> changedLater = new HashSet<>();
        List<JournalEntry> begun = new ArrayList<>();
        for (JournalEntry entry : entries) {
            if (!entry.isOfSettings() && entry.isApplied()) {
                if (changedLater.addAll(entry.after().keySet()) && entry.state() == State.ON_TRIAL) {
                    begun.add(entry);
                }
                changedLater.addAll(entry.before().keySet());
            }
        }
        return begun;
    }
}
