package io.gregor.transport.internal.listener;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.change.PreparedChanges;
import io.gregor.internal.node.NodeConfig;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Passes each changed key of a role's transport to the part that owns it. Immutable; called on the reconfiguration
 * thread.
 *
 * <p>The parts form one service because they depend on each other. They all parse a listener's settings, so none may
 * see a stored value that another has refused. And if the cluster refuses new listeners at commit, the limits and
 * thread counts of the same change must not take effect.
 */
final class DynamicTransportConfig implements NodeReconfigurable {
    private final List<NodeReconfigurable> parts;
    private final Runnable whenKnown;

    /** The parts are committed in this order. Only the first may fail then; the others refuse in {@code prepare}. */
    DynamicTransportConfig(List<NodeReconfigurable> parts, Runnable whenKnown) {
        this.parts = List.copyOf(parts);
        this.whenKnown = whenKnown;
    }

    @Override
    public void known(NodeConfig now) {
        whenKnown.run();
    }

    @Override
    public boolean owns(String key) {
        return parts.stream().anyMatch(part -> part.owns(key));
    }

    @Override
    public boolean isReloadable(String key) {
        return parts.stream().anyMatch(part -> part.owns(key) && part.isReloadable(key));
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChanges.inOrder(PreparedChanges.prepareAll(parts, part -> prepareOwnKeys(part, change)));
    }

    private static PreparedChange prepareOwnKeys(NodeReconfigurable part, ConfigChange change) {
        Set<String> keys = change.keys().stream().filter(part::owns).collect(Collectors.toUnmodifiableSet());
        return keys.isEmpty()
                ? PreparedChange.of(() -> {})
                : part.prepare(new ConfigChange(change.before(), change.after(), keys, change.isReplay()));
    }
}
