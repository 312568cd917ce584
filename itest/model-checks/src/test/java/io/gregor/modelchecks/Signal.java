package io.gregor.modelchecks;

/** A wake-up that is kept until one thread takes it. It has fewer steps to interleave than a semaphore. Shared: any thread. */
public final class Signal {
    private boolean isSet;

    public synchronized void set() {
        isSet = true;
        notifyAll();
    }

    public void clear() {
        isSet = false;
    }

    /** Waits for the signal and clears it. */
    public synchronized void take() {
        try {
            while (!isSet) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while waiting for a signal", e);
        }
        isSet = false;
    }
}
