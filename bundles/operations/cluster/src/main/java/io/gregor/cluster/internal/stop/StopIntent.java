package io.gregor.cluster.internal.stop;

/**
 * What a node tells another that wants to stop. The names are sent to other nodes.
 *
 * <pre>
 *  JOINS ◀──▶ STAYS ◀──▶ ASKS ──▶ RESERVED ──▶ LEAVES, or STAYS if the node has not drained within a minute
 * </pre>
 */
public enum StopIntent {
    /** It starts or is fenced, so its replicas do not count. Its vote does. */
    JOINS,
    STAYS,
    /** It is asking the others for a reservation. */
    ASKS,
    /** It has been told that it may stop. */
    RESERVED,
    /** It drains or stops. */
    LEAVES
}
