package io.gregor.services.events;

import io.gregor.api.events.ChangeEvent;
import io.gregor.api.events.LostEvents;
import io.gregor.api.events.NodeEvent;
import io.gregor.internal.change.Journal.State;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.events.EventQueue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads what one listener has not handled yet: the journal after its position, and its queue. Nothing counts as handled
 * before {@link #confirm}. Owned by the listener's thread.
 */
final class EventReader {
    private static final int MOST_CHANGES = 100;
    private static final int MOST_QUEUED = 900;

    private final String listener;
    private final EventQueue queue;
    private final Source source;
    private long position;

    /**
     * The node, as the readers see it. Immutable.
     *
     * @param journal its entries, newest first; none while the journal's bundle is replaced
     */
    record Source(int nodeId, Supplier<List<JournalEntry>> journal, JournalPositions positions) {}

    /** The events for one call of the listener, and where they come from. Immutable. */
    record Batch(List<NodeEvent> events, List<JournalEntry> changes, EventQueue.Head queued) {
        /** Whether more events may wait already. */
        boolean isFull() {
            return changes.size() == MOST_CHANGES || queued.events().size() == MOST_QUEUED;
        }
    }

    /** Continues at the stored position, so the previous reader must have ended. */
    EventReader(String listener, EventQueue queue, Source source) {
        this.listener = listener;
        this.queue = queue;
        this.source = source;
        this.position = source.positions().read(listener);
    }

    Batch next(Instant now) {
        List<JournalEntry> changes = changes();
        EventQueue.Head queued = queue.head(MOST_QUEUED);
        List<NodeEvent> events = new ArrayList<>();
        changes.forEach(entry -> events.add(event(entry)));
        events.addAll(queued.events());
        events.sort(Comparator.comparing(NodeEvent::time));
        long forgotten = last(changes)
                - position
                - changes.stream().filter(entry -> entry.number() > position).count();
        if (forgotten + queued.lostLogins() + queued.lostFailedLogins() + queued.lostCommands() > 0) {
            events.add(new LostEvents(
                    source.nodeId(),
                    now,
                    forgotten,
                    queued.lostLogins(),
                    queued.lostFailedLogins(),
                    queued.lostCommands()));
        }
        return new Batch(List.copyOf(events), changes, queued);
    }

    /** The oldest entries that are new, or whose outcome has become known. */
    private List<JournalEntry> changes() {
        List<JournalEntry> journal = source.journal().get();
        if (!journal.isEmpty() && journal.get(0).number() < position) {
            position = 0; // the journal was deleted, and counts from 1 again
        }
        return journal.stream()
                .filter(entry -> entry.number() > position || hasNewOutcome(entry))
                .sorted(Comparator.comparingLong(JournalEntry::number))
                .limit(MOST_CHANGES)
                .toList();
    }

    private boolean hasNewOutcome(JournalEntry entry) {
        String delivered = queue.openChanges().get(entry.number());
        return delivered != null && !delivered.equals(entry.result());
    }

    /** Moves on, unless a successor has taken over and passes the same events again. */
    void confirm(Batch handled) {
        if (!queue.confirm(handled.queued())) {
            return;
        }
        for (JournalEntry entry : handled.changes()) {
            if (entry.isOfSettings() && entry.state() == State.OTHER) {
                queue.openChanges().put(entry.number(), entry.result());
            } else {
                queue.openChanges().remove(entry.number());
            }
        }
        if (last(handled.changes()) > position) {
            position = last(handled.changes());
            source.positions().write(listener, position);
            forgetOpenChanges();
        }
    }

    private void forgetOpenChanges() {
        List<JournalEntry> journal = source.journal().get();
        if (!journal.isEmpty()) {
            queue.openChanges().keySet().removeIf(number -> journal.stream().noneMatch(one -> one.number() == number));
        }
    }

    private long last(List<JournalEntry> changes) {
        return changes.stream().mapToLong(JournalEntry::number).reduce(position, Math::max);
    }

    private ChangeEvent event(JournalEntry entry) {
        return new ChangeEvent(
                source.nodeId(),
                Instant.ofEpochMilli(entry.timeMs()),
                entry.number(),
                entry.who(),
                entry.source(),
                entry.scope().name(),
                entry.before(),
                entry.after(),
                entry.state().name(),
                entry.result());
    }
}
