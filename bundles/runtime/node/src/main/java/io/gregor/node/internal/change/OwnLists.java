package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.FileChanges;
import io.gregor.node.internal.config.ProviderResolver;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerLayout;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a change has done to the lists and single listeners that persons have stored for the node. The journal's entry shows
 * the resulting lists, which may be the node's copies. Stored again, these would count as a person's and hide the file, so
 * an undo restores the values here instead. Immutable.
 */
record OwnLists(Map<String, String> before, Map<String, String> after) {

    /** Returns null unless the change of these keys shows a list of the node. */
    static @Nullable OwnLists of(Scope scope, Set<String> keys, ListenerLayout before, ListenerLayout after) {
        if (scope != Scope.NODE || Collections.disjoint(keys, ListenerLayoutKeys.LISTS)) {
            return null;
        }
        Set<String> changed = FileChanges.differing(before.own(), after.own());
        changed.removeIf(key -> !ListenerLayoutKeys.LISTS.contains(key) && !ListenerLayoutKeys.isOfNode(key));
        return new OwnLists(PendingChange.only(before.own(), changed), PendingChange.only(after.own(), changed));
    }

    /**
     * Returns the values that undo the change, with the copies and their note if those are needed.
     *
     * @param shown the values that would undo it according to its entry
     */
    Map<String, @Nullable String> undo(ListenerLayout now, Map<String, @Nullable String> shown) {
        Map<String, @Nullable String> settings = new TreeMap<>(shown);
        ListenerLayoutKeys.LISTS.forEach(settings::remove);
        settings.remove(ListenerLayoutKeys.COPIES);
        Map<String, String> own = new TreeMap<>(now.own());
        settings.forEach((key, value) -> own.compute(key, (same, old) -> value));
        for (String key : FileChanges.differing(before, after)) {
            boolean isChangedSince = ListenerLayoutKeys.isOfNode(key) && !Objects.equals(own.get(key), after.get(key));
            // The shell resolves such a list to edit one listener, and the node would refuse the reference.
            boolean isResolved = !shown.containsKey(key) && ProviderResolver.areIn(before.getOrDefault(key, ""));
            if (!isChangedSince && !isResolved) {
                own.compute(key, (same, old) -> before.get(key));
            }
        }
        if (!settings.isEmpty() && now.with(Scope.NODE, settings).own().equals(own)) {
            return settings;
        }
        ListenerLayout restored = now.withOwn(own);
        Map<String, @Nullable String> values = now.changesTo(restored);
        Set<String> keys = FileChanges.differing(now.own(), own);
        keys.addAll(shown.keySet());
        keys.forEach(key -> values.put(key, restored.expanded().get(key)));
        return values;
    }
}
