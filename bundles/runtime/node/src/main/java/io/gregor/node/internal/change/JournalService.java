package io.gregor.node.internal.change;

import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Lets other bundles record changes of plugins and certificates in the {@link ChangeJournal}. Shared: any thread. */
final class JournalService implements Journal {
    private final ChangeJournal journal;
    private final ChangeReports reports;
    private final ReconfigurationThread thread;
    private final WaitingClientChanges ofClients;

    JournalService(ChangeJournal journal, ChangeReports reports, ReconfigurationThread thread) {
        this.journal = journal;
        this.reports = reports;
        this.thread = thread;
        this.ofClients = new WaitingClientChanges(reports, thread::soon);
    }

    @Override
    public void add(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            State state,
            String result) {
        add(who, source, before, after, state, result, Map.of());
    }

    @Override
    public void add(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            State state,
            String result,
            Map<String, String> notes) {
        Map<String, String> was = Map.copyOf(before);
        Map<String, String> is = Map.copyOf(after);
        thread.soon(() -> reports.recordNonSettings(who, source, was, is, state, result, notes));
    }

    @Override
    public void annotate(long number, Map<String, String> notes) {
        thread.soon(() -> journal.annotate(number, notes));
    }

    @Override
    public CompletableFuture<Long> addUndoable(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            long undoes,
            List<String> uncovered,
            Map<String, String> notes) {
        return CompletableFuture.supplyAsync(
                () -> reports.recordUndoable(who, source, before, after, undoes, uncovered, notes), thread::soon);
    }

    @Override
    public void addOfClient(String who, String source, List<ClientChange> changes) {
        ofClients.add(who, source, changes);
    }

    @Override
    public boolean isLast(String subject, String value) {
        return journal.entries().stream()
                .filter(JournalEntry::isApplied)
                .filter(entry ->
                        entry.before().containsKey(subject) || entry.after().containsKey(subject))
                .findFirst()
                .map(entry -> value.equals(entry.after().get(subject)))
                .orElse(false);
    }
}
