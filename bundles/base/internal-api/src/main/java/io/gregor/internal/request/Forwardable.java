package io.gregor.internal.request;

/**
 * A request that can be forwarded to another node. The requests that handlers receive implement it. Handed from thread
 * to thread.
 */
public interface Forwardable {
    /** Marks the request as forwarded, so that the deciding node audits it. Call it before responding. */
    void markForwarded();
}
