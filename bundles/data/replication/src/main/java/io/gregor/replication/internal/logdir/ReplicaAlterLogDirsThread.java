package io.gregor.replication.internal.logdir;

import io.gregor.internal.node.EngineThread;
import io.gregor.replication.internal.fetcher.FetcherStats;
import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.server.quota.ReplicaQuota;

/**
 * Copies logs to other directories, one step per move in turn, within the quota. Owned by its thread
 * {@code ReplicaAlterLogDirsThread-<n>}, which exits when no move is left. Any thread may add moves.
 */
public final class ReplicaAlterLogDirsThread {
    /** How long the thread parks when it has nothing to copy or is throttled. {@link #wakeUp} unparks it. */
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final CopyBuffer buffer = new CopyBuffer();
    private final Collection<DirectoryMove> moves = new ConcurrentLinkedQueue<>();
    private final ReplicaQuota quota;
    private final int maxBytes;
    private final Consumer<DirectoryMove> onFinished;
    private final FetcherStats stats;
    private final Thread thread;
    private volatile boolean isClosed;
    private boolean hasEnded;

    /** The thread starts with the first move, and passes each finished move to the callback. */
    public ReplicaAlterLogDirsThread(int number, ReplicaQuota quota, int maxBytes, Consumer<DirectoryMove> onFinished) {
        this.quota = quota;
        this.maxBytes = maxBytes;
        this.onFinished = onFinished;
        String name = "ReplicaAlterLogDirsThread-" + number;
        this.stats = new FetcherStats(name, "localhost", -1);
        this.thread = EngineThread.daemon(name, this::run);
    }

    /** Adds a move. Returns false if the thread has exited; the caller must then create a new one. */
    public synchronized boolean add(DirectoryMove move) {
        if (hasEnded || isClosed) {
            return false;
        }
        moves.add(move);
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        wakeUp();
        return true;
    }

    void wakeUp() {
        LockSupport.unpark(thread);
    }

    /** Whether the thread is running or has yet to start. */
    synchronized boolean isAlive() {
        return !hasEnded && !isClosed;
    }

    /** Reads per second. */
    double requestRate() {
        return stats.requestRate();
    }

    private void run() {
        while (!isClosed && !endIfIdle()) {
            if (!advanceAll()) {
                LockSupport.parkNanos(this, PARK_NS);
            }
        }
    }

    private synchronized boolean endIfIdle() {
        moves.removeIf(DirectoryMove::isFinished);
        hasEnded = moves.isEmpty();
        if (hasEnded) {
            stats.close();
        }
        return hasEnded;
    }

    /** Advances each move by one step. Returns whether any bytes were copied. */
    private boolean advanceAll() {
        boolean hasCopied = false;
        for (DirectoryMove move : moves) {
            if (isClosed) {
                break;
            }
            boolean isThrottled = quota.isQuotaExceeded() && move.lag() > 0;
            int copied = move.advance(buffer, isThrottled ? 0 : maxBytes, this::wakeUp);
            if (move.isFinished()) {
                onFinished.accept(move);
            }
            if (copied > 0) {
                quota.record(copied);
                stats.read(copied);
                hasCopied = true;
            }
        }
        return hasCopied;
    }

    /** Stops and joins the thread. The moves keep their state. */
    public void close() {
        isClosed = true;
        wakeUp();
        stats.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
