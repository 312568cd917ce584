package io.gregor.internal.status;

import java.util.List;

/**
 * When clients began to fail, and which changes can have caused that. The status finds the change in the journal.
 * Nodes send it to each other, so the names of its components stay. Immutable.
 *
 * @param workedMs when the clients last had success, in milliseconds since the epoch
 * @param failedMs when they first failed after that
 * @param subjects regular expressions. A change can be the cause if one of them matches a whole key or subject of
 *     its journal entry, such as {@code topic/orders/contracts.rule}
 */
public record Onset(long workedMs, long failedMs, List<String> subjects) {}
