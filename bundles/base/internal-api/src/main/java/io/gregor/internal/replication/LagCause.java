package io.gregor.internal.replication;

import java.util.OptionalInt;

/**
 * Why a replica is out of sync. Replicas of one broker with the same problem have equal causes. Immutable.
 *
 * @param isObserved false if this broker only infers the cause
 * @param evidence what is known, as a clause about the replica's broker
 * @param remedy what an operator can do
 * @param knowsMore another broker that can tell more
 */
public record LagCause(Kind kind, boolean isObserved, String evidence, String remedy, OptionalInt knowsMore) {
    /** The causes. */
    public enum Kind {
        /** The cluster has no broker with this id. */
        UNREGISTERED,
        /** The controller has fenced the broker. */
        FENCED,
        /** The broker is in controlled shutdown. */
        STOPPING,
        /** The replica's log directory is offline. */
        DISK,
        /** There is no leader to fetch from. */
        NO_LEADER,
        /** The follower cannot reach the leader. */
        NETWORK,
        /** The leader's log is damaged where the follower's ends. */
        LEADER_DAMAGED,
        /** The follower's fetches or appends fail. */
        ERROR,
        /** The leader receives no valid fetch from the follower. */
        STALLED,
        /** A replication throttle limits the follower. */
        THROTTLED,
        /** The follower fetches and has not joined the ISR yet. */
        BEHIND
    }
}
