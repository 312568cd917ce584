package io.gregor.internal.transport;

import java.util.Locale;

/** The state of a listener, as {@link TransportView} tells it. */
public enum ListenerState {
    /** Its port refuses connections. */
    BOUND,
    OPEN,
    /** It cannot open with its settings. */
    WAITING,
    /** It is removed, and serves its last requests. */
    DRAINING,
    CLOSED;

    /** The word that the shell prints, and sends to other nodes. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
