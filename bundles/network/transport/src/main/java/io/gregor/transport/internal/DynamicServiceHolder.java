package io.gregor.transport.internal;

import org.jspecify.annotations.Nullable;

/** Holds a dynamic service, and is empty while that service is not registered. Shared: any thread. */
public final class DynamicServiceHolder<S> {
    private volatile @Nullable S current;

    public synchronized void fill(S service) {
        current = service;
    }

    /** Empties the slot if it still has this service. */
    public synchronized void empty(S service) {
        if (current == service) {
            current = null;
        }
    }

    /** The service of the moment, null while there is none. */
    public @Nullable S current() {
        return current;
    }
}
