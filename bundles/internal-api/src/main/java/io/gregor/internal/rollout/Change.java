package io.gregor.internal.rollout;

import java.util.Map;

/**
 * What a rollout sends to every node. Immutable.
 *
 * @param kind a {@link RolloutKind#name}
 * @param title names it for the operator, on one line
 * @param content whatever the kind needs
 */
public record Change(String kind, String title, Map<String, String> content) {}
