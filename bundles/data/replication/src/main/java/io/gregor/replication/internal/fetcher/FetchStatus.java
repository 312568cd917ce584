package io.gregor.replication.internal.fetcher;

/**
 * How a follower on this broker is doing. Immutable.
 *
 * @param sinceMs when the condition began, in milliseconds since 1970
 * @param lag how many records the log ends below the leader's high watermark; -1 until the leader has responded
 * @param reason the error behind the condition; empty if there is none
 */
public record FetchStatus(int leaderId, Condition condition, long sinceMs, long lag, String reason) {
    /** What keeps a follower from its leader's records, if anything does. */
    public enum Condition {
        FETCHING,
        /** {@code follower.replication.throttled.rate} has held it back, and it has not caught up since. */
        THROTTLED,
        /** Requests to the leader fail as a whole, or the leader has no address. */
        UNREACHABLE,
        /** The leader responds with an error for this partition. */
        RETRYING,
        /** The leader sends a damaged batch, or cannot read one. */
        CORRUPT,
        /** It does not fetch until the next leader epoch. */
        FAILED
    }
}
