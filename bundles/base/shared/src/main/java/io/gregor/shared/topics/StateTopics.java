package io.gregor.shared.topics;

import org.jspecify.annotations.Nullable;

/** The topics that hold the plugins' state. Listings mark them as internal, like those of Kafka. Immutable. */
public final class StateTopics {
    /** The name of the state follows it. */
    public static final String PREFIX = "__gregor_state_";

    private StateTopics() {}

    /** Whether a topic has the name of a state. */
    public static boolean isState(@Nullable String topic) {
        return topic != null && topic.startsWith(PREFIX);
    }
}
