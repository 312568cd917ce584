package io.gregor.transport.internal.security;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A part of a connection's handshake that runs on the {@link HandshakeExecutor}. Shared: the processor thread abandons
 * it; the executor's thread makes the other transitions.
 *
 * <pre>
 *  WAITING ──run──▶ RUNNING ──done──▶ ENDED (the processor continues)
 *     │                │
 *  abandon          abandon
 *     ▼                ▼
 *   NEVER          ABANDONED ──done──▶ the cleanup runs
 * </pre>
 */
final class HandshakeTask implements Runnable {
    private enum State {
        WAITING,
        RUNNING,
        ENDED,
        NEVER,
        ABANDONED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
    private @Nullable Runnable work;
    private @Nullable Runnable whenEnded;
    private @Nullable Runnable cleanup;
    private @Nullable Throwable fault;

    /** The executor's thread calls {@code whenEnded} after the work, unless the task was abandoned. */
    HandshakeTask(Runnable work, Runnable whenEnded) {
        this.work = work;
        this.whenEnded = whenEnded;
    }

    @Override
    public void run() {
        Runnable task = work;
        Runnable callback = whenEnded;
        if (task == null || callback == null || !state.compareAndSet(State.WAITING, State.RUNNING)) {
            return;
        }
        try {
            task.run();
        } catch (Throwable thrown) { // any failure closes only this connection
            fault = thrown;
        }
        if (state.compareAndSet(State.RUNNING, State.ENDED)) {
            callback.run();
        } else if (cleanup != null) {
            cleanup.run();
        }
    }

    /** Whether the processor may resume the connection. */
    boolean hasEnded() {
        return state.get() == State.ENDED;
    }

    /** The exception of an ended task, if it threw one. */
    @Nullable
    Throwable fault() {
        return fault;
    }

    /**
     * Called when the connection closes. A queued task will not run, and drops its references at once.
     *
     * @param last the cleanup to run when a running task ends
     * @return false if the task has ended or never started; the caller then runs the cleanup
     */
    boolean abandon(Runnable last) {
        if (state.compareAndSet(State.WAITING, State.NEVER)) {
            work = null;
            whenEnded = null;
            return false;
        }
        cleanup = last;
        return state.compareAndSet(State.RUNNING, State.ABANDONED);
    }
}
