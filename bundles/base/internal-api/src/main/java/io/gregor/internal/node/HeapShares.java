package io.gregor.internal.node;

/** The bounds that are in effect on this node. A service of the {@code node} bundle. Shared: any thread. */
public interface HeapShares {
    /** Returns the bound, which is at least 0. It neither blocks nor allocates. */
    long maxBytes(HeapShare share);
}
