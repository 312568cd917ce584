package io.gregor.internal.rollout;

/**
 * How a plugin or a {@code .cfg} file on one node compares with the cluster's record. Nodes send it to each other, so its names
 * stay. Immutable.
 *
 * @param version the version of the plugin that serves; empty if none does, and for a {@code .cfg} file
 * @param reason why it differs, on one line; else empty
 */
public record Standing(Kind kind, String version, String reason) {
    /** A command has removed the rolled-out file on this node alone. A restore of other files does not bring that file back. */
    public static final Standing REMOVED = new Standing(
            Kind.CHANGED, "", "it was removed on this node alone; remove it on all brokers, or roll it out again");

    /** The result of the comparison. */
    public enum Kind {
        /** The node has what the record says. */
        SAME,
        /** A version has started, and is not ready yet. */
        STARTING,
        /** The node has not got the files yet. */
        MISSING,
        /** The node has refused the files, or the plugin does not start with them. */
        FAILED,
        /** Somebody has changed it in this node's {@code deploy/} since. */
        CHANGED,
        /** A restore of {@code deploy/} has brought back what was taken back or removed. */
        RESTORED,
        /** The rollout has skipped this node, which gets it at its next start. */
        SKIPPED
    }
}
