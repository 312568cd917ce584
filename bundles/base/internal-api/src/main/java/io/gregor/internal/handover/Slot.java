package io.gregor.internal.handover;

import java.util.Optional;

/**
 * The place of one component in the {@link Handover}. Immutable; any thread.
 *
 * <pre>
 *  empty ──leave──▶ left ──taken──▶ empty
 * </pre>
 *
 * The state stays until the successor calls {@link #taken}. If that one fails before, the previous version finds it again.
 *
 * @param <T> the record of the state
 */
public final class Slot<T extends Record> {
    private final Handover handover;
    private final String name;
    private final Class<T> type;

    Slot(Handover handover, String name, Class<T> type) {
        this.handover = handover;
        this.name = name;
        this.type = type;
    }

    /** What the predecessor has left; empty at the start of the node. */
    public Optional<T> left() {
        return handover.find(name).map(type::cast);
    }

    /** Makes the caller the owner of what was left. No effect on an empty slot. */
    public void taken() {
        handover.remove(name);
    }

    /**
     * Leaves the state to a successor, or closes it at once if the node stops.
     *
     * @param close also runs if the node stops before a successor has taken the state
     */
    public void leave(T state, Runnable close) {
        if (handover.isNodeRunning()) {
            handover.put(name, state, close);
        } else {
            handover.remove(name);
            close.run();
        }
    }

    /** Leaves a state that has nothing to close. */
    public void leave(T state) {
        leave(state, () -> {});
    }
}
