package io.gregor.node.internal.change;

import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.resident.node.LiveConfigState;
import io.gregor.shared.change.PreparedChanges;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** All registered {@link NodeReconfigurable} parts. Owned by the reconfiguration thread. */
final class ReconfigurableParts {
    private final ConfigLayers layers;
    private final List<ReconfigurablePart> parts = new ArrayList<>();

    ReconfigurableParts(ConfigLayers layers) {
        this.layers = layers;
    }

    /** {@code has} is empty for a part with the values that the node started with. */
    void add(NodeReconfigurable part, Optional<LiveConfigState.Part> has) {
        ReconfigurablePart added = new ReconfigurablePart(part, layers);
        has.ifPresent(added::inherit);
        parts.add(added);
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

    /**
     * Prepares a change in every part. If one refuses, undoes it in the others and rethrows.
     *
     * @param change maps a part's committed values to its new values
     * @param set the keys that are set, even if to their current value
     */
    PreparedParts prepare(UnaryOperator<StoredValues> change, Set<String> set) {
        return new PreparedParts(
                PreparedChanges.prepareAll(parts, part -> part.prepare(change.apply(part.committed()), set, false)));
    }

    /** Makes each part reload the files that these keys name. Returns the reasons for failures, or an empty string. */
    String readAgain(Set<String> keys) {
        return parts.stream()
                .map(part -> part.readAgain(keys))
                .filter(reason -> !reason.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Makes each part apply the stored values that it accepts. Returns the refused keys, each with the reason. */
    Map<String, String> applyStored(StoredValues wanted) {
        Map<String, String> refused = new TreeMap<>();
        parts.forEach(part -> part.applyStored(wanted, refused));
        return refused;
    }
}
