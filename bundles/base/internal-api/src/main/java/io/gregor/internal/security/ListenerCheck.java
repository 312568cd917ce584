package io.gregor.internal.security;

import io.gregor.api.security.ListenerSecurity;
import java.util.List;
import java.util.Optional;

/**
 * The rules that a security bundle applies to a listener at start, for {@code gregor check}. That command runs without
 * a framework, so it finds them with {@link java.util.ServiceLoader}. Its main thread calls them.
 */
public interface ListenerCheck {
    /**
     * Reads the listener's settings and files. Makes no connection and writes nothing.
     *
     * @return what is in order; empty if the listener does not use this bundle
     * @throws org.apache.kafka.common.config.ConfigException with the refusal of a start
     */
    Optional<String> check(ListenerSecurity security, boolean isInterBroker);

    /** Returns what the listener needs from a plugin, and what therefore only a running node can check. */
    default List<String> unchecked(ListenerSecurity security) {
        return List.of();
    }
}
