package io.gregor.internal.replication;

import java.util.OptionalLong;

/**
 * What a broker knows to be wrong with its own replica, whether that is in sync or not. Immutable.
 *
 * @param offset the first offset that is affected, if the problem has one
 * @param evidence what is known, as a clause about the replica's broker
 * @param remedy what an operator can do
 */
public record ReplicaProblem(Kind kind, OptionalLong offset, String evidence, String remedy) {
    /** The problems. Brokers exchange these names, and leave out those that they do not know. */
    public enum Kind {
        /** A segment has bytes that are no valid batch. */
        DAMAGED,
        /** The broker has a replacement for damaged bytes, and is writing it. */
        HEALING,
        /** The log cleaner has given the log up. */
        UNCLEANABLE,
        /** The replica has lost records, and cannot lead. */
        INCOMPLETE
    }
}
