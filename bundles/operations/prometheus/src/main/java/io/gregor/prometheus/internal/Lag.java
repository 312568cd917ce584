package io.gregor.prometheus.internal;

import java.util.List;

/**
 * The consumer lag of one scrape. Immutable.
 *
 * @param leftOut how many of this broker's groups are missing, for lack of room or of an answer
 */
public record Lag(List<GroupLag> groups, int leftOut) {
    /** Without a coordinator. */
    public static final Lag NONE = new Lag(List.of(), 0);
}
