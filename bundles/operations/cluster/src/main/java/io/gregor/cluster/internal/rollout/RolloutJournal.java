package io.gregor.cluster.internal.rollout;

import io.gregor.internal.change.Journal;
import io.gregor.internal.change.Journal.State;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a node's part in rollouts to its journal and its log. Immutable. */
record RolloutJournal(Journal journal) {
    static final String SOURCE = "rollout";

    private static final Logger LOGGER = LoggerFactory.getLogger(RolloutJournal.class);

    void add(String who, Status status) {
        add(who, status, /* isRefusal= */ false, Map.of());
    }

    void add(String who, Status status, boolean isRefusal, Map<String, String> notes) {
        String subject = status.rollout() + " " + status.title();
        if (status.open() || status.kept()) {
            LOGGER.info("rollout {}: {}", subject, status.text());
        } else {
            LOGGER.warn("rollout {}: {}", subject, status.text());
        }
        journal.add(
                who,
                SOURCE,
                Map.of(),
                Map.of(subject, status.open() ? "in progress" : "ended"),
                state(status, isRefusal),
                status.text(),
                notes);
    }

    /** A refusal must not push changes out of the journal. */
    private static State state(Status status, boolean isRefusal) {
        if (status.open()) {
            return State.IN_PROGRESS;
        }
        return isRefusal ? State.REFUSED : State.OTHER;
    }

    /** Returns the last rollout among these entries, newest first. If the node stopped during it, records its end. */
    Status recover(List<JournalEntry> entries) {
        for (JournalEntry entry : entries) {
            if (entry.source().equals(SOURCE)
                    && !entry.isOfSettings()
                    && !entry.after().isEmpty()) {
                String[] subject = entry.after().keySet().iterator().next().split(" ", 2);
                Status last = new Status(subject[0], subject[subject.length - 1], -1, false, false, entry.result());
                if (entry.state() == State.IN_PROGRESS) {
                    last = last.ended(
                            "interrupted: this node stopped, and lost what was on trial; it gets a plugin that the cluster has recorded, and rollout:show has the result");
                    add("", last);
                }
                return last;
            }
        }
        return Status.NONE;
    }
}
