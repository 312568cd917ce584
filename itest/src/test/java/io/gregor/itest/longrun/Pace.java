package io.gregor.itest.longrun;

/**
 * Shared: any thread. Tells producers how fast to write. The load is heavy only just before a kill, which leaves the
 * CPU to the node that starts.
 */
public final class Pace {
    private boolean isBurst;
    private boolean isStopped;

    synchronized void burst(boolean isOn) {
        isBurst = isOn;
        notifyAll();
    }

    public synchronized void stop() {
        isStopped = true;
        notifyAll();
    }

    /** Waits up to {@code pauseMs}, or a millisecond in a burst. Returns false if the producer should stop. */
    public synchronized boolean awaitTurn(long pauseMs) {
        try {
            wait(isBurst ? 1 : pauseMs);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
        return !isStopped;
    }
}
