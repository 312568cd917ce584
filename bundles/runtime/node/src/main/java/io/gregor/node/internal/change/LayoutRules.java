package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.FileChanges;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;

/** Refuses a change after which a stored listener would be left out, or which would have no effect on it. Immutable. */
final class LayoutRules {

    private LayoutRules() {}

    /** Throws a {@link ConfigException} with the reason. A node without a broker checks only the form of the cluster's keys. */
    static void check(LayoutChange change, boolean isBroker) {
        Map<String, String> set =
                PendingChange.only(change.values(), change.values().keySet());
        set.entrySet().removeAll(change.before().recorded(change.scope()).entrySet());
        set.forEach((key, value) -> checkForm(change.scope(), key, value));
        refuseNewProblems(change.before(), change.after());
        if (change.scope() == Scope.NODE) {
            checkNoteStays(change);
            change.after().decidedByCluster().forEach(name -> checkNotOverridden(change, set, name));
        } else if (isBroker) {
            set.keySet().forEach(key -> checkNotHidden(change.after(), key));
            set.keySet().stream()
                    .filter(key -> ListenerLayoutKeys.isOfCluster(key)
                            && !change.after().lists().controllers().contains(ListenerLayoutKeys.listener(key)))
                    .forEach(key -> checkUsed(change.after(), key));
        }
        change.after().lists().controllers().forEach(name -> checkProtocolStays(change, name));
    }

    /** A node with an old file would serve plain text again. This node knows only its own file, so the shell asks the other nodes. */
    private static void checkProtocolStays(LayoutChange change, String name) {
        String key = ListenerLayoutKeys.ofCluster(name, ListenerLayoutKeys.PROTOCOL);
        String stored = change.before().cluster().getOrDefault(key, "");
        if (stored.matches("SSL|SASL_\\w+")
                && !change.after().cluster().containsKey(key)
                && !change.after().lists().protocol(name).equals(Optional.of(stored))) {
            throw new ConfigException("key=" + key + " cannot be deleted, because it keeps a node with an old file from"
                    + " serving plain text: first write the protocol into all files, and reload them");
        }
    }

    static void refuseNewProblems(ListenerLayout before, ListenerLayout after) {
        after.problems().forEach((key, problem) -> {
            if (!problem.equals(before.problems().get(key))) {
                throw new ConfigException(problem);
            }
        });
    }

    private static void checkForm(Scope scope, String key, String value) {
        if (ListenerLayoutKeys.isMalformed(key)) {
            throw new ConfigException(
                    "key=" + key + " must be cluster.listener.<name>.<setting> or node.listener.<name>, in lower case");
        }
        boolean isOfCluster = ListenerLayoutKeys.isOfCluster(key);
        if (ListenerLayoutKeys.contain(key) && isOfCluster != (scope == Scope.CLUSTER)) {
            throw new ConfigException(
                    "key=" + key + " must be set " + (isOfCluster ? "for all nodes" : "for one node"));
        }
        if (isOfCluster) {
            ClusterListener.check(key, value);
        }
    }

    /** Refuses a node's value that contradicts a listener of the cluster. A whole list may repeat the listener's entry. */
    private static void checkNotOverridden(LayoutChange change, Map<String, String> set, String name) {
        ListenerLists lists = change.after().lists();
        Optional<ListenerEntry> proposed = lists.under(set).entry(name);
        boolean isRepeated = proposed.equals(lists.entry(name))
                || proposed.equals(change.before().lists().entry(name));
        if (!isRepeated || set.containsKey(ListenerLayoutKeys.ofNode(name))) {
            throw new ConfigException("listener=" + name + " belongs to the cluster, and must stay "
                    + ListenerEntry.text(lists.entry(name))
                    + " on this broker: change it with listener:add, listener:set or listener:remove and --cluster");
        }
    }

    /** Refuses to change the note without its copies, which would become the node's own values and hide all later changes. */
    private static void checkNoteStays(LayoutChange change) {
        String note = ListenerLayoutKeys.COPIES;
        Set<String> frozen =
                FileChanges.differing(change.before().own(), change.after().own());
        frozen.removeAll(change.values().keySet());
        String stored = change.before().expanded().get(note);
        if (!Objects.equals(change.values().getOrDefault(note, stored), stored) && !frozen.isEmpty()) {
            throw new ConfigException("key=" + note + " is the node's note of the values that it has stored itself:"
                    + " leave it, or delete it together with keys=" + frozen);
        }
    }

    private static void checkNotHidden(ListenerLayout after, String key) {
        if (after.clusterSettings().containsKey(key)) {
            throw new ConfigException(
                    "key=" + key + " has no effect as a default, since the cluster's listener has a value for it:"
                            + " change that with listener:set --cluster");
        }
    }

    private static void checkUsed(ListenerLayout after, String key) {
        String name = ListenerLayoutKeys.listener(key);
        if (after.source(name) != ListenerLayout.Source.CLUSTER
                && !after.clusterSettings().containsKey(ListenerLayoutKeys.expanded(key))) {
            throw new ConfigException("key=" + key + " has no effect, since the cluster has no listener=" + name
                    + ": add it with listener:add " + name + " HOST:PORT --cluster");
        }
    }
}
