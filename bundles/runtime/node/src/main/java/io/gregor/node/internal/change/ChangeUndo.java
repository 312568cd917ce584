package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.UndoObstacle;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.secrets.SecretKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * Undoes a change for {@code change:undo}: finds it in the journal, checks that it can be undone, and gives the
 * values that restore the previous state. {@link Reconfiguration} proposes them like any others. Owned by the
 * reconfiguration thread.
 */
final class ChangeUndo {
    private final ChangeJournal journal;
    private final ListenerLayout stored;
    private final long number;
    private final @Nullable JournalLine line;

    /** Why a change cannot be undone. Immutable. */
    record Refusal(String reason, @Nullable UndoObstacle obstacle) {
        Outcome outcome() {
            return new Outcome(
                    new ApiError(Errors.INVALID_REQUEST, reason),
                    -1,
                    CompletableFuture.completedFuture(""),
                    List.of(),
                    List.of(),
                    List.of(),
                    obstacle);
        }
    }

    /**
     * Looks for the change.
     *
     * @param number the change, or -1 for the last change of settings that was applied and not undone
     */
    ChangeUndo(ChangeJournal journal, ListenerLayout stored, long number) {
        this.journal = journal;
        this.stored = stored;
        this.number = number;
        this.line = (number < 0 ? journal.lastApplied() : journal.line(number)).orElse(null);
    }

    /** The change, null if there is none. */
    @Nullable
    JournalLine line() {
        return line;
    }

    /** Returns the values that undo the change; none if it cannot be undone. */
    Map<String, @Nullable String> values() {
        Map<String, @Nullable String> values = new TreeMap<>();
        if (line != null && refusal() == null) {
            JournalEntry entry = journal.withValues(line);
            openKeys(entry).forEach(key -> values.put(key, entry.before().get(key)));
            OwnLists lists = line.ownLists();
            return lists == null ? values : lists.undo(stored, values);
        }
        return values;
    }

    /** Returns the keys to restore. Beside a single listener, the lists are only its result, and may have changed since. */
    private static Set<String> keys(JournalEntry entry) {
        Set<String> keys = new TreeSet<>(entry.before().keySet());
        keys.addAll(entry.after().keySet());
        if (keys.stream().anyMatch(ListenerLayoutKeys::isOfNode)) {
            ListenerLayoutKeys.LISTS.forEach(keys::remove);
        }
        return keys;
    }

    /** Leaves out the plugins' keys that the change has added and that are gone again, such as an order that is carried out. */
    private Set<String> openKeys(JournalEntry entry) {
        Set<String> keys = keys(entry);
        keys.removeIf(key -> isOfPlugin(key)
                && !entry.before().containsKey(key)
                && !stored.recorded(entry.scope()).containsKey(key));
        return keys;
    }

    private boolean isOfPlugin(String key) {
        return line != null && SecretKeys.HIDDEN.equals(line.entry().after().get(key)) && !SecretKeys.isPassword(key);
    }

    /** Returns why the change cannot be undone, or null if it can. */
    @Nullable
    Refusal refusal() {
        if (line == null) {
            return new Refusal(
                    number < 0
                            ? "there is no change of settings to undo"
                            : "change " + number + " is not in the journal: the last one is "
                                    + (journal.nextNumber() - 1),
                    null);
        }
        JournalEntry entry = line.entry();
        String change = "change " + entry.number();
        if (entry.source().equals(FileReload.SOURCE)) {
            return new Refusal(
                    change + " came from the configuration file: change the file back and run gregor reload", null);
        }
        if (!entry.isOfSettings()) {
            return new Refusal(change + " is not a change of settings", null);
        }
        if (!line.isApplied()) {
            return new Refusal(change + " was not applied: " + entry.result(), null);
        }
        long by = journal.undoneBy(line);
        if (by >= 0) {
            return new Refusal(change + " was already undone by change " + by, null);
        }
        return refusal(journal.withValues(line), change);
    }

    private @Nullable Refusal refusal(JournalEntry entry, String change) {
        Map<String, String> left = new TreeMap<>(entry.after());
        Set<String> keys = openKeys(entry);
        if (keys.isEmpty() && !keys(entry).isEmpty()) {
            return new Refusal(
                    change
                            + " cannot be undone: its keys are gone again; if it was an order, that is carried out, and only a new one reverses it",
                    UndoObstacle.CHANGED_SINCE);
        }
        Map<String, String> recorded = stored.recorded(entry.scope());
        boolean isAsBefore = keys.stream()
                .allMatch(
                        key -> Objects.equals(recorded.get(key), entry.before().get(key)));
        addMovedSince(entry, keys, left);
        for (String key : keys) {
            if (SecretKeys.HIDDEN.equals(entry.before().get(key))
                    || SecretKeys.HIDDEN.equals(entry.after().get(key))) {
                return new Refusal(
                        change + " has a secret, which the journal does not keep: set " + key + " yourself", null);
            }
            String then = left.get(key);
            String now = recorded.get(key);
            if (!Objects.equals(now, then)) {
                if (isAsBefore) {
                    return new Refusal(
                            change + " cannot be undone: each of its keys is already as before the change,"
                                    + " so there is nothing to undo",
                            UndoObstacle.AS_BEFORE);
                }
                return new Refusal(
                        change + " cannot be undone: " + key + " was changed since, from " + shown(key, then) + " to "
                                + shown(key, now) + ", set it yourself",
                        UndoObstacle.CHANGED_SINCE);
            }
        }
        return null;
    }

    /**
     * Adds those addresses and protocols of the entry's listeners of the cluster that later changes have set, with the values
     * that they had before. A listener's three are only right together.
     */
    private void addMovedSince(JournalEntry entry, Set<String> keys, Map<String, String> left) {
        List<String> moved = ClusterListener.names(
                keys.stream().filter(ChangeUndo::isOfClusterEntry).toList());
        journal.entries().stream()
                .filter(later -> later.number() > entry.number() && later.isOfSettings() && later.isApplied())
                .sorted(Comparator.comparingLong(JournalEntry::number))
                .forEach(later -> {
                    for (String key : keys(later)) {
                        if (isOfClusterEntry(key)
                                && moved.contains(ListenerLayoutKeys.listener(key))
                                && keys.add(key)) {
                            left.compute(key, (same, absent) -> later.before().get(key));
                        }
                    }
                });
    }

    private static boolean isOfClusterEntry(String key) {
        return ListenerLayoutKeys.isOfCluster(key)
                && ListenerLayoutKeys.LISTS.contains(ListenerLayoutKeys.expanded(key));
    }

    private static String shown(String key, @Nullable String value) {
        return value == null ? "nothing" : SecretKeys.shown(key, value);
    }
}
