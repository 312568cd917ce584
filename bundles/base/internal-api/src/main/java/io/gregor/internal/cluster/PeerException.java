package io.gregor.internal.cluster;

/** A call to a node has failed. The message is one line for the operator, and names the node. Immutable. */
public final class PeerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why a call has failed. */
    public enum Kind {
        /** No response has arrived. The operation may have run, or may still run. */
        UNREACHABLE,
        /** The node cannot be called from here, or does not offer the operation. */
        UNSUPPORTED,
        /** A right or the secret is missing. The operation has not run. */
        REFUSED,
        /** The operation has run and failed. */
        FAILED
    }

    private final Kind kind;
    private final String reason;

    /** Creates the failure of a call to this node. */
    public PeerException(Kind kind, int nodeId, String reason) {
        super("node " + nodeId + ": " + reason);
        this.kind = kind;
        this.reason = reason;
    }

    /** Why the call has failed. */
    public Kind kind() {
        return kind;
    }

    /** The message without the node. */
    public String reason() {
        return reason;
    }
}
