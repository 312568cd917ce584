package io.gregor.services.internal;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that owns the state of the services. It runs the queued work and then a step, and repeats the step each tick
 * while that has something to do. Otherwise there is no thread. Callers bound their work. Shared: any thread.
 */
final class Loop implements Executor {
    private static final Logger LOGGER = LoggerFactory.getLogger(Loop.class);

    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final Executor thread = pool("gregor-services-loop-", 1);
    private final BooleanSupplier step;

    /** The step returns whether it must run again. */
    Loop(BooleanSupplier step) {
        this.step = step;
    }

    /** A pool whose threads end after an idle second. */
    static Executor pool(String prefix, int size) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size, size, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), EngineThread.daemons(prefix));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public void execute(Runnable work) {
        queue.add(work);
        start();
    }

    private void start() {
        if (!queue.isEmpty() && isRunning.compareAndSet(false, true)) {
            thread.execute(this::run);
        }
    }

    private void run() {
        boolean isBusy = true;
        while (isBusy) {
            try {
                Runnable first = queue.poll(Parts.TICK_MS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    first.run();
                }
                for (int left = queue.size(); left > 0; left--) {
                    queue.remove().run();
                }
                isBusy = step.getAsBoolean();
            } catch (InterruptedException | RuntimeException | LinkageError fault) {
                LOGGER.error("the plugins' services have failed in a step, and continue", fault);
            }
        }
        isRunning.set(false);
        start();
    }
}
