package io.gregor.internal.transport;

import io.gregor.internal.request.ForceCompletable;
import java.util.function.Consumer;

/** Lets other bundles act on connections. A service of transport with the property {@code role}. Shared: any thread. */
public interface ConnectionControl {
    /** Closes the connection with this id; false if there is none. Its request in flight gets no response. */
    boolean kill(String connectionId);

    /**
     * Visits the requests in flight of all connections. It may miss a connection that is migrating between processors,
     * so a caller that must reach every request repeats the call.
     */
    void forEachInFlight(Consumer<ForceCompletable> visitor);
}
