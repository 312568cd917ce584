package io.gregor.node.internal.change;

import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.node.Role;
import io.gregor.internal.resident.node.LiveConfigState;
import io.gregor.shared.change.PreparedChanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All registered {@link NodeReconfigurable} parts. Owned by the reconfiguration thread. */
final class ReconfigurableParts {
    private final ConfigLayers layers;
    private final List<ReconfigurablePart> parts = new ArrayList<>();

    ReconfigurableParts(ConfigLayers layers) {
        this.layers = layers;
    }

    /** {@code has} is empty for a part with the values that the node started with. */
    ReconfigurablePart add(NodeReconfigurable part, @Nullable Role role, Optional<LiveConfigState.Part> has) {
        ReconfigurablePart added = new ReconfigurablePart(part, role, layers);
        has.ifPresent(added::inherit);
        parts.add(added);
        return added;
    }

    @SuppressWarnings("IdentityHashMapUsage") // the record says that it is by identity
    Map<NodeReconfigurable, LiveConfigState.Part> state() {
        Map<NodeReconfigurable, LiveConfigState.Part> all = new IdentityHashMap<>();
        parts.forEach(part -> part.leave(all));
        return all;
    }

    void remove(NodeReconfigurable part) {
        parts.removeIf(known -> known.is(part));
    }

    boolean owns(String key) {
        return ConfigLayers.owns(key) || parts.stream().anyMatch(part -> part.owns(key));
    }

    boolean takeFromFile(String key) {
        return ConfigLayers.owns(key) || parts.stream().anyMatch(part -> part.takesFromFile(key));
    }

    /** Returns the part that runs the broker's listeners. */
    Optional<ReconfigurablePart> brokerListeners() {
        return parts.stream().filter(part -> part.hasListenersOf(Role.BROKER)).findFirst();
    }

    boolean hasWaitingListener() {
        return parts.stream().anyMatch(ReconfigurablePart::hasWaitingListener);
    }

    /** Whether the listeners of all roles have this key as it is in these values. */
    boolean listenersHave(String key, StoredValues values) {
        return parts.stream()
                .filter(part -> part.hasListenersOf(Role.BROKER) || part.hasListenersOf(Role.CONTROLLER))
                .noneMatch(part -> part.committed().differing(values).contains(key));
    }

    /**
     * Prepares a change in every part. If one refuses, undoes it in the others and rethrows. A part that is behind the
     * applied listeners would judge the change against older ones, so it gets the values only once they are stored.
     *
     * @param change maps a part's committed values to its new values
     * @param set the keys that are set, even if to their current value
     */
    PreparedParts prepare(StoredValues applied, UnaryOperator<StoredValues> change, Set<String> set) {
        List<ReconfigurablePart> asked = parts.stream()
                .filter(part -> !part.isBehind(applied))
                .sorted(Comparator.comparing(ReconfigurablePart::triesOtherParts))
                .toList();
        return new PreparedParts(
                PreparedChanges.prepareAll(asked, part -> part.prepare(change.apply(part.committed()), set, false)));
    }

    /** Makes each part reload the files that these keys name. Returns the reasons for failures, or an empty string. */
    String readAgain(Set<String> keys) {
        return parts.stream()
                .map(part -> part.readAgain(keys))
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /**
     * Makes each part apply the stored values that it accepts. Returns the refused keys, each with the reason. The broker's
     * listeners go first: they may free a port for another part, and only they can wait for one.
     */
    Map<String, String> applyStored(StoredValues wanted, StoredValues stored, Map<String, String> unreadable) {
        Map<String, String> refused = new TreeMap<>();
        parts.stream()
                .sorted(Comparator.comparing(part -> !part.hasListenersOf(Role.BROKER)))
                .forEachOrdered(part -> refused.putAll(part.applyStored(wanted, stored, unreadable)));
        return refused;
    }
}
