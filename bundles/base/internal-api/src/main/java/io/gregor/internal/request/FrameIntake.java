package io.gregor.internal.request;

import java.nio.ByteBuffer;

/** Receives frames from the transport. A service of dispatch, with the property {@code role}. */
public interface FrameIntake {
    /**
     * Takes one complete frame: looks at its header, builds the request and queues it. Processor thread; blocks while
     * the request channel is full, and on nothing else.
     *
     * @param connection the connection that delivered the frame
     * @param frame the bytes after the length, from position to limit; handed over, not used by the caller again
     * @param nowNs {@code System.nanoTime} when the last byte had been read
     * @param onRelease run on any thread when the buffer is no longer used. It must be idempotent, because the caller runs
     *     it too unless the frame is queued
     * @return what the processor must do with the connection; bad bytes never cause an exception
     */
    FrameResult take(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease);

    /**
     * Like {@link #take}, for a processor that calls {@link #endTurn} before it sleeps or waits. One wake-up of a
     * handler thread can then serve all frames of the turn.
     */
    default FrameResult takeInTurn(Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease) {
        return take(connection, frame, nowNs, onRelease);
    }

    /**
     * Like {@link #take}, but calls the request's handler on this thread. The frame is only lent: the caller may reuse
     * its bytes afterwards.
     *
     * @param beforeHandler run once, before anything that may block. The processor may get another thread from then on,
     *     so the connection must be used only as a handler thread would use it.
     * @return true with the meaning of {@link FrameResult#QUEUED}; otherwise the caller must {@link #take} the frame
     */
    default boolean serveInline(
            Connection connection, ByteBuffer frame, long nowNs, Runnable onRelease, Runnable beforeHandler) {
        return false;
    }

    /** Wakes handler threads for the frames of {@link #takeInTurn}. Processor thread; never blocks. */
    default void endTurn() {}
}
