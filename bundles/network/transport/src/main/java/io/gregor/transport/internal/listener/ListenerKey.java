package io.gregor.transport.internal.listener;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.network.ListenerName;

/**
 * A key that belongs to one listener: {@code listener.name.<listener>.<setting>}. Immutable.
 *
 * @param listener the listener's name
 * @param setting the key without the prefix
 */
record ListenerKey(ListenerName listener, String setting) {
    private static final String PREFIX = "listener.name.";

    /** Parses a key; empty if it has no listener prefix. */
    static Optional<ListenerKey> of(String key) {
        int end = key.indexOf('.', PREFIX.length());
        if (!key.startsWith(PREFIX) || end <= PREFIX.length() || end == key.length() - 1) {
            return Optional.empty();
        }
        String name = key.substring(PREFIX.length(), end).toUpperCase(Locale.ROOT);
        return Optional.of(new ListenerKey(ListenerName.normalised(name), key.substring(end + 1)));
    }

    /**
     * Whether the listener belongs to the role. The broker has all that are not in {@code controller.listener.names}.
     * Without a broker the controller has them, so that the key of a listener that is being added has an owner.
     */
    boolean isOf(Role role, NodeConfig config) {
        boolean isOfController = !config.roles().contains(Role.BROKER)
                || config.controllerListeners().contains(listener);
        return (role == Role.CONTROLLER) == isOfController;
    }
}
