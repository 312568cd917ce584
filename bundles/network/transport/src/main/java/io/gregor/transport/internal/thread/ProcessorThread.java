package io.gregor.transport.internal.thread;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The thread of a processor, which is replaced if it stalls in an inline request. Shared: any thread. */
public final class ProcessorThread {
    private static final String STALLED_PREFIX = "gregor-stalled-request-";

    private final CountDownLatch lastReturn = new CountDownLatch(1);
    private volatile Thread current;
    private volatile boolean started;

    public ProcessorThread(String name, Runnable loop) {
        current = EngineThread.nonDaemon(name, loop);
    }

    public String name() {
        return current.getName();
    }

    public synchronized void name(String next) {
        current.setName(next);
    }

    public boolean isStarted() {
        return started;
    }

    public void start() {
        started = true;
        current.start();
    }

    /**
     * Continues under the same name on a new thread. The stalled one is never interrupted, because that would close the
     * log file that it uses.
     */
    public void replace(Runnable loop, String connectionId) {
        Thread stalled = current;
        synchronized (this) {
            current = EngineThread.nonDaemon(stalled.getName(), loop);
            stalled.setName(STALLED_PREFIX + connectionId);
        }
        current.start();
    }

    /** Called by the thread that ends the processor. No other thread follows it. */
    public void ending() {
        lastReturn.countDown();
    }

    /** Waits for the end of the processor's last thread, but not for stalled ones; false if it takes longer. */
    public boolean awaitEnd(long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        if (started && !lastReturn.await(timeoutMs, TimeUnit.MILLISECONDS)) {
            return false;
        }
        TimeUnit.NANOSECONDS.timedJoin(current, deadlineNs - System.nanoTime());
        return !current.isAlive();
    }
}
