package io.gregor.node.internal.change;

import io.gregor.node.internal.config.InvalidSettingsException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the stored values that form a valid configuration. Owned by the reconfiguration thread.
 *
 * @param reasons gets the reason for each key that is left out
 */
record ReadableValues(ConfigLayers layers, StoredValues wanted, Map<String, String> reasons) {

    /** Adds to the applied values all candidates that are valid together. Loops, because one may depend on another. */
    StoredValues onTopOf(StoredValues applied, Set<String> candidates) {
        StoredValues all = applied.withKeysFrom(candidates, wanted);
        if (isReadable(all, candidates)) {
            return all;
        }
        StoredValues readable = applied;
        Set<String> rest = new TreeSet<>(candidates);
        boolean isProgress = true;
        while (isProgress) {
            isProgress = false;
            for (Set<String> keys : StoredListeners.steps(rest)) {
                StoredValues next = readable.withKeysFrom(keys, wanted);
                if (isReadable(next, keys)) {
                    readable = next;
                    rest.removeAll(keys);
                    reasons.keySet().removeAll(keys);
                    isProgress = true;
                }
            }
        }
        return readable;
    }

    private boolean isReadable(StoredValues values, Set<String> blamed) {
        try {
            layers.read(values);
            return true;
        } catch (InvalidSettingsException refused) {
            blamed.forEach(key -> reasons.put(key, String.valueOf(refused.getMessage())));
            return false;
        }
    }
}
