package io.gregor.transport.internal.security;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the slow parts of one listener's handshakes: TLS computations and credential lookups. Shared: any thread.
 *
 * <p>Threads start on demand and end when idle. Their limit is the number of cores, but at least two. The queue is
 * bounded by the number of connections, since each has one task at a time. Each listener has its own executor, so a
 * user directory that hangs delays only the clients of that listener.
 */
public final class HandshakeExecutor implements Executor {
    private static final int LEAST = 2;
    private static final long IDLE_SECONDS = 10;

    private final ThreadPoolExecutor pool;

    /** Threads are named with this prefix and a number. */
    public HandshakeExecutor(String prefix) {
        int most = Math.max(LEAST, Runtime.getRuntime().availableProcessors());
        pool = new ThreadPoolExecutor(
                most,
                most,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                EngineThread.daemons(prefix),
                (late, closed) -> closeNow(late));
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Drops queued handshake tasks and interrupts running ones. Called when the connections are closed or closing. */
    public void close() {
        pool.shutdownNow().forEach(HandshakeExecutor::closeNow);
    }

    /** Ends the threads after the queued tasks, whose connections have passed to a successor. */
    public void retire() {
        pool.shutdown();
    }

    /** After shutdown, runs cleanup work on the calling thread and drops handshake tasks. */
    private static void closeNow(Runnable late) {
        if (!(late instanceof HandshakeTask)) {
            late.run();
        }
    }
}
