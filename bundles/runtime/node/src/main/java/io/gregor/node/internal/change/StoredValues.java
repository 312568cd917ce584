package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.resident.node.LiveConfigState;
import io.gregor.node.internal.config.FileChanges;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Dynamic values as the metadata log stores them. Immutable.
 *
 * @param cluster the default of all nodes
 * @param node the values of this node, which take precedence
 */
record StoredValues(Map<String, String> cluster, Map<String, String> node) {
    static final StoredValues NONE = new StoredValues(Map.of(), Map.of());

    StoredValues {
        cluster = Map.copyOf(cluster);
        node = Map.copyOf(node);
    }

    Map<String, String> of(Scope scope) {
        return scope == Scope.NODE ? node : cluster;
    }

    /** Returns a copy with these values in one scope; null deletes a key. */
    StoredValues with(Scope scope, Map<String, @Nullable String> values) {
        Map<String, String> changed = new TreeMap<>(of(scope));
        values.forEach((key, value) -> put(changed, key, value));
        return scope == Scope.NODE ? new StoredValues(cluster, changed) : new StoredValues(changed, node);
    }

    /** Returns a copy in which these keys are set or absent as in {@code others}, in both scopes. */
    StoredValues withKeysFrom(Collection<String> keys, StoredValues others) {
        Map<String, String> newCluster = new TreeMap<>(cluster);
        Map<String, String> newNode = new TreeMap<>(node);
        for (String key : keys) {
            put(newCluster, key, others.cluster.get(key));
            put(newNode, key, others.node.get(key));
        }
        return new StoredValues(newCluster, newNode);
    }

    /** Whether each of these keys is stored with its value, or not stored if its value is null. */
    boolean has(Scope scope, Map<String, @Nullable String> values) {
        return values.entrySet().stream()
                .allMatch(entry -> Objects.equals(of(scope).get(entry.getKey()), entry.getValue()));
    }

    /** Whether there is a value of this key in one of the scopes. */
    boolean has(String key) {
        return node.containsKey(key) || cluster.containsKey(key);
    }

    /** The keys whose values are not the same in a scope. */
    Set<String> differing(Scope scope, StoredValues others) {
        return FileChanges.differing(of(scope), others.of(scope));
    }

    /** The keys whose values are not the same in any scope. */
    Set<String> differing(StoredValues others) {
        Set<String> keys = differing(Scope.NODE, others);
        keys.addAll(differing(Scope.CLUSTER, others));
        return keys;
    }

    /** Every key that is stored. */
    Set<String> keys() {
        Set<String> keys = new TreeSet<>(cluster.keySet());
        keys.addAll(node.keySet());
        return keys;
    }

    private static void put(Map<String, String> values, String key, @Nullable String value) {
        if (value == null) {
            values.remove(key);
        } else {
            values.put(key, value);
        }
    }

    static StoredValues of(LiveConfigState.Values left) {
        return new StoredValues(left.cluster(), left.node());
    }

    LiveConfigState.Values state() {
        return new LiveConfigState.Values(cluster, node);
    }
}
