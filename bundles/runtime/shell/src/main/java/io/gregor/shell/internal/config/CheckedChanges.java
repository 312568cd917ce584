package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.shell.Need;
import io.gregor.shared.admin.OwnersSettings;
import io.gregor.shared.admin.SettingRights;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.output.StatusException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes a change of settings through the check of a caller who may not make every change. Immutable. */
public final class CheckedChanges {
    private CheckedChanges() {}

    /**
     * Returns the user of another node, which has vouched for these rights. The user's changes are checked as the console
     * checks them, because only this node knows the listeners that they concern.
     *
     * @param isOwner whether the user is the other node's own
     * @param mayAlter whether the user has ALTER on the cluster
     */
    public static Caller vouchedFor(
            String who, String source, boolean isOwner, boolean mayAlter, ChangeSubmitter settings, NodeConfig start) {
        return new Caller(who, source, null, change -> {
            if (!isOwner) {
                OwnersSettings.firstIn(change.values()).ifPresent(key -> deny(who, key, Need.OWNER));
            }
            if (!mayAlter) {
                SettingRights.needingAlter(change, settings.live(), start).ifPresent(key -> deny(who, key, Need.ALTER));
            }
        });
    }

    private static void deny(String who, String key, Need need) {
        throw StatusException.denied(
                "not allowed to principal=" + who + ": this change of key=" + key + " needs " + need.text());
    }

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
     * Checks the undo of a change.
     *
     * @param restored the values that it would store; empty if only the journal's entry tells them
     * @throws IllegalArgumentException if the caller may not undo it
     */
    public static void checkUndo(
            Caller caller,
            List<JournalEntry> journal,
            long number,
            Map<String, @Nullable String> restored,
            boolean isDryRun) {
        Consumer<Proposal> check = caller.check();
        if (check == null) {
            return;
        }
        JournalEntry entry = journal.stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("change " + number + " is not in the journal"));
        check.accept(new Proposal(
                caller.user(),
                caller.source(),
                entry.scope(),
                restored.isEmpty() ? reversed(entry) : restored,
                isDryRun));
    }

    /** Returns the values that take an entry back; null deletes a key. */
    static Map<String, @Nullable String> reversed(JournalEntry entry) {
        Map<String, @Nullable String> values = new TreeMap<>();
        entry.after().keySet().forEach(key -> values.put(key, null));
        values.putAll(entry.before());
        return values;
    }
}
