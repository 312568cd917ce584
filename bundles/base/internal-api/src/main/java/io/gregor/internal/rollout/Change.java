package io.gregor.internal.rollout;

import java.util.Map;

/**
 * What a rollout sends to every node. Immutable.
 *
 * @param kind a {@link RolloutKind#name}
 * @param title names it for the operator, on one line
 * @param content whatever the kind needs
 */
public record Change(String kind, String title, Map<String, String> content) {
    /** In the content of a change that nodes which miss it get later: what it changes, such as a plugin's name. */
    public static final String SUBJECT = "subject";

    /** Beside {@link #SUBJECT}: a short text that is equal for changes with the same result. */
    public static final String DIGEST = "digest";
}
