package io.gregor.itest.faults.work;

import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Owned by its own thread; any thread may stop it and ask for its progress. An application that starts again with new
 * clients after every error.
 */
abstract class Worker {
    final String name;
    final Work work;
    final Random random;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread;
    private volatile long succeededMs;

    Worker(String name, Work work) {
        this.name = name;
        this.work = work;
        random = new Random(work.testbed().seed() ^ name.hashCode());
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    /** Opens clients, works, and closes them. It is called again until the worker is stopped. */
    abstract void session();

    private void run() {
        while (pause(250)) {
            try {
                session();
            } catch (RuntimeException error) {
                if (!thread.isInterrupted()) {
                    failed(error);
                }
            }
        }
    }

    void failed(RuntimeException error) {
        work.meter().error();
        work.log(name, error);
    }

    /** Returns false, at once, if the worker should stop. */
    final boolean pause(long pauseMs) {
        try {
            return !stopped.await(pauseMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            thread.interrupt();
            return false;
        }
    }

    final void succeeded() {
        succeededMs = Work.nowMs();
    }

    final boolean hasSucceededAfter(long timeMs) {
        return succeededMs > timeMs;
    }

    final void start() {
        thread.start();
    }

    /** Lets the worker complete its current operation. */
    final void stop() {
        stopped.countDown();
    }

    final void interrupt() {
        stop();
        thread.interrupt();
    }

    final boolean hasEnded() {
        return !thread.isAlive();
    }
}
