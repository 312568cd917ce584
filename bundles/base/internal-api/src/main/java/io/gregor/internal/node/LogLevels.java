package io.gregor.internal.node;

import java.util.Map;

/**
 * The log levels of the process, as in Kafka's BROKER_LOGGER resource. A service of the node bundle.
 * Shared: any thread.
 */
public interface LogLevels {
    /**
     * Returns the effective level of every logger, including {@code root}, by Kafka's names: {@code TRACE} to
     * {@code ERROR}, or {@code OFF}.
     */
    Map<String, String> levels();

    /** Whether there is such a logger. */
    boolean exists(String logger);

    /**
     * Gives a logger a level of its own until the process ends.
     *
     * @throws IllegalArgumentException if there is no such level
     */
    void set(String logger, String level);

    /** Makes a logger inherit its parent's level. Returns false for the root logger, which keeps its level. */
    boolean unset(String logger);
}
