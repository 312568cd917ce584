package io.gregor.transport.internal.connection;

import org.jspecify.annotations.Nullable;

/**
 * Whether the connections of one processor are draining or closing. Owned by the processor thread.
 *
 * <p>{@link ProcessorShutdown} sets the state; the classes that read, write and migrate connections check it. Both
 * states are final, and a processor can be in both: the node may stop while a listener drains.
 */
final class DrainState {
    private @Nullable ConnectionDrainer drainer;
    private boolean isClosing;

    void startDraining(ConnectionDrainer started) {
        drainer = started;
    }

    void startClosing() {
        isClosing = true;
    }

    /** Whether the listener was removed or changed: requests that arrive before the deadline are still served. */
    boolean isDraining() {
        return drainer != null;
    }

    /** Whether the listeners stop: only requests in flight get their responses. */
    boolean isClosing() {
        return isClosing;
    }

    /** Null unless the connections are draining. */
    @Nullable
    ConnectionDrainer drainer() {
        return drainer;
    }
}
