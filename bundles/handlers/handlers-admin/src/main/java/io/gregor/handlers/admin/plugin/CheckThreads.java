package io.gregor.handlers.admin.plugin;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the plugins' checks away from the handler threads, so that they may block. It has threads only while checks come.
 * Shared: any thread.
 */
final class CheckThreads implements AutoCloseable {
    static final int THREADS = 4;
    static final int MAX_WAITING = 1_000;
    private static final int IDLE_SECONDS = 10;

    private final long limitMs;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            EngineThread.daemons("topic-settings-check-"));

    CheckThreads(long limitMs) {
        this.limitMs = limitMs;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Completes with the result, or with {@code late} if the queue is full or the limit has passed; that interrupts it. */
    <T> CompletableFuture<T> run(Supplier<T> check, T late) {
        CompletableFuture<T> result = new CompletableFuture<>();
        FutureTask<T> task = new FutureTask<>(check::get) {
            @Override
            protected void set(T value) {
                super.set(value);
                result.complete(value);
            }

            @Override
            protected void setException(Throwable fault) {
                super.setException(fault);
                result.completeExceptionally(fault);
            }
        };
        try {
            threads.execute(task);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.completedFuture(late);
        }
        return result.completeOnTimeout(late, limitMs, TimeUnit.MILLISECONDS).whenComplete((value, fault) -> {
            if (task.cancel(true)) {
                threads.remove(task);
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
