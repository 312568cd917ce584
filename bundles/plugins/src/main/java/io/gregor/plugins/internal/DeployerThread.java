package io.gregor.plugins.internal;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that performs all operations on plugins, in order. Its queue is unbounded, because only file events
 * and shell commands fill it. Shared: any thread; see {@code submit}.
 */
final class DeployerThread {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeployerThread.class);
    private static final String NAME = "gregor-deployer";
    private static final long STOP_LIMIT_MS = 1_000;
    private static final long AFTER_FAULT_MS = 10_000;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final LongSupplier poll;
    private final Thread thread = EngineThread.daemon(NAME, this::run);
    private volatile boolean isStopped;

    /**
     * Creates the thread without starting it.
     *
     * @param poll called when the queue has run empty; returns the milliseconds after which to call it again
     */
    DeployerThread(LongSupplier poll) {
        this.poll = poll;
    }

    void start() {
        thread.start();
    }

    /** Queues a task. Never blocks. */
    void submit(Runnable task) {
        tasks.add(task);
    }

    /** Runs no further task, not even a queued one. */
    void halt() {
        isStopped = true;
        submit(() -> {});
    }

    /** Ends the thread and interrupts its current task. */
    void stop() {
        halt();
        thread.interrupt();
        try {
            thread.join(STOP_LIMIT_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        long waitMs = Long.MAX_VALUE;
        try {
            while (!isStopped) {
                Runnable task = tasks.poll(waitMs, TimeUnit.MILLISECONDS);
                if (task != null && !isStopped) {
                    runTask(task);
                }
                if (tasks.isEmpty() && !isStopped) {
                    waitMs = runPoll();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private long runPoll() {
        try {
            return poll.getAsLong();
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.error("polling the plugins failed unexpectedly, retrying: afterMs={}", AFTER_FAULT_MS, fault);
            return AFTER_FAULT_MS;
        }
    }

    /** A failure with one plugin must not end the thread that manages all of them. */
    private static void runTask(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.error("a plugin operation failed unexpectedly", fault);
        }
    }
}
