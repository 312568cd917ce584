package io.gregor.internal.node;

import java.util.Locale;

/**
 * Whether clients should be sent to this node, and a rolling restart may go on. A service of {@code node}, registered
 * once the configuration is read. Shared: any thread; no method blocks.
 */
public interface Readiness {
    /** The state at this moment. */
    State state();

    /** Ends the readiness for good, because this user drains the node. */
    void withdraw(String who);

    /** What a node is doing. */
    enum Phase {
        /** A role takes no requests yet, or the node has not read the metadata log up to its end. */
        STARTING,
        /** It takes requests, but its replicas have not rejoined the ISR since it started. */
        CATCHING_UP,
        READY,
        /** The controller has missed the broker's heartbeats. */
        FENCED,
        DRAINING,
        STOPPING;

        /** In lower case, such as {@code catching up}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * A phase and its reason. Immutable.
     *
     * @param reason why the node is not ready, or empty; anybody may read it, so it names no topic or address
     */
    record State(Phase phase, String reason) {
        /** Whether the phase is {@link Phase#READY}. */
        public boolean isReady() {
            return phase == Phase.READY;
        }

        /** One line: the phase, then the reason if there is one. */
        public String text() {
            return reason.isEmpty() ? phase.text() : phase.text() + ": " + reason;
        }
    }
}
