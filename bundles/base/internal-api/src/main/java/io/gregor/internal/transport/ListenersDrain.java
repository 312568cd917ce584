package io.gregor.internal.transport;

import java.util.concurrent.CompletableFuture;

/** Drains the open listeners of a role before the node stops. A service with the property {@code role}. */
public interface ListenersDrain {
    /**
     * Closes the ports for good, and each connection after its last response. Any thread; blocks for a few seconds at
     * most.
     *
     * @return completes with a line for each listener when its connections are closed, at the drain timeout at the latest
     */
    CompletableFuture<String> drain();
}
