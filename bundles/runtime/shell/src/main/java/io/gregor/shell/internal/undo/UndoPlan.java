package io.gregor.shell.internal.undo;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.node.Role;
import io.gregor.shell.internal.journal.Action;
import io.gregor.shell.internal.journal.ClusterChange;
import io.gregor.shell.internal.journal.EntryKind;
import io.gregor.shell.internal.journal.History;
import io.gregor.shell.internal.journal.Sighting;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * Which change an undo takes back, and on which node. Owned by the thread that runs the command.
 *
 * @param entry that of the node which does the work
 */
record UndoPlan(Action action, ClusterChange change, Sighting entry) {
    /** Returns the plan for an entry that the user has named. Any step of a rollout stands for all of it. */
    static UndoPlan of(History.Found found) {
        return found.action().kind() == EntryKind.ROLLOUT
                ? of(found.action())
                : new UndoPlan(found.action(), found.change(), found.entry());
    }

    /** Returns the plan for an action. This node does the work if it can. */
    static UndoPlan of(Action action) {
        ClusterChange target = action.target();
        return new UndoPlan(
                action, target, usualReplacement(action).or(target::local).orElse(target.origin()));
    }

    /** Returns the people's changes that are in effect, newest first. */
    static List<Action> candidates(History history) {
        return history.actions().stream().filter(Action::isCandidate).toList();
    }

    /** Returns this node's last change of settings, topics, ACLs or quotas that is in effect, whatever has happened since. */
    static Optional<UndoPlan> lastLocal(History history) {
        return history.entries()
                .filter(one -> one.entry().node().isLocal()
                        && EnumSet.of(EntryKind.SETTINGS, EntryKind.TOPIC, EntryKind.ACL, EntryKind.QUOTA)
                                .contains(one.entry().kind()))
                .filter(one -> isOpen(one.entry()) && isOpen(one.change().origin()))
                .max(Comparator.comparingLong(one -> one.entry().entry().number()))
                .map(one -> new UndoPlan(one.action(), one.change(), one.entry()));
    }

    private static boolean isOpen(Sighting seen) {
        JournalEntry entry = seen.entry();
        return entry.isApplied()
                && !entry.isUndo()
                && !entry.isUndone()
                && !seen.isOfClient()
                && !entry.source().equals(JournalEntry.FROM_PLUGIN);
    }

    /** All nodes get one version of a plugin, so they get what most of them had. Only such a node has kept its file. */
    private static Optional<Sighting> usualReplacement(Action action) {
        List<String> all =
                action.replacements().stream().map(UndoPlan::replaced).toList();
        return action.replacements().stream()
                .max(Comparator.<Sighting>comparingInt(one -> Collections.frequency(all, replaced(one)))
                        .thenComparing(UndoPlan::replaced)
                        .thenComparing(one -> one.node().roles().contains(Role.BROKER))
                        .thenComparing(one -> one.node().isLocal()));
    }

    private static String replaced(Sighting end) {
        return end.entry().context().note(EntryContext.REPLACED);
    }

    /** Whether it takes back the whole action, and not a plugin's step of it. */
    boolean isWhole() {
        return change.equals(action.target()) || action.kind() == EntryKind.STEPWISE;
    }

    /** Whether nodes that are only controllers have taken part in the rollout. */
    boolean hasControllers() {
        return action.entries(EntryKind.ROLLOUT)
                .anyMatch(one -> !one.node().roles().contains(Role.BROKER));
    }

    /** Warns of what does not become as it was. */
    List<String> warnings() {

        if (action.entry().context().notes().containsKey(EntryContext.SUMMARY)) {
            return List.of(
                    "this restores the plugin's settings; what the plugin has done meanwhile, such as a move of leaders, stays until a new order");
        }
        List<Integer> others = action.entries(EntryKind.ROLLOUT)
                .filter(one -> one.entry().context().notes().containsKey(EntryContext.PLUGIN)
                        && !replaced(one).equals(replaced(entry)))
                .map(one -> one.node().id())
                .sorted()
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of("nodes=" + others + " differed from the others before the rollout, and now get what node "
                        + entry.node().id() + " had");
    }
}
