package io.gregor.replication.internal.fetcher;

import io.gregor.internal.node.EngineThread;
import io.gregor.replication.internal.fetcher.FetchStatus.Condition;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link ReplicaFetcher}. It is never interrupted, because that would close the log file that it is writing. The
 * {@link ReplicaFetcherManager} calls it from one thread at a time.
 */
final class ReplicaFetcherThread {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaFetcherThread.class);
    private static final long RESTART_DELAY_MS = 5_000;

    private final FetcherContext context;
    private final FetcherId id;
    private final LeaderEndPoint.Factory endPoints;
    private final Thread thread;
    private final CompletableFuture<?> predecessorEnded;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Set<PartitionFetchState> assigned = ConcurrentHashMap.newKeySet();
    private final Queue<PartitionFetchState> updates = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile @Nullable LeaderEndPoint leader;
    private volatile @Nullable ReplicaFetcher fetcher;
    private volatile boolean isStopping;

    /** The thread first waits for its predecessor, whose metrics have the same names. */
    ReplicaFetcherThread(
            FetcherContext context,
            FetcherId id,
            LeaderEndPoint.Factory endPoints,
            @Nullable ReplicaFetcherThread predecessor) {
        this.context = context;
        this.id = id;
        this.endPoints = endPoints;
        this.predecessorEnded = predecessor == null ? CompletableFuture.completedFuture(true) : predecessor.ended;
        this.thread = EngineThread.daemon(id.threadName(), this::run);
    }

    /** Whether this thread takes partitions for that leader's address. */
    boolean serves(FetcherId wanted) {
        return !isStopping && id.equals(wanted);
    }

    void add(PartitionFetchState state) {
        assigned.add(state);
        updates.add(state);
    }

    /** The caller has revoked the permission, so the thread can do no harm until it sees this. */
    void remove(PartitionFetchState state) {
        assigned.remove(state);
        updates.add(state);
    }

    /** Lets the thread act on the added and removed partitions. It starts with the first and stops with the last. */
    void commit() {
        if (assigned.isEmpty()) {
            initiateStop();
        } else if (!updates.isEmpty()) {
            wakeUps.release();
        }
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    void initiateStop() {
        isStopping = true;
        wakeUps.release();
        LeaderEndPoint open = leader;
        if (open != null) {
            open.initiateClose();
        }
    }

    void join(long timeoutMs) throws InterruptedException {
        thread.join(timeoutMs);
        if (thread.isAlive()) {
            LOGGER.warn("fetcher is still blocked, but can no longer write: thread={}", id.threadName());
        }
    }

    boolean isStopping() {
        return isStopping;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /** Requests per second. */
    double requestRate() {
        ReplicaFetcher running = fetcher;
        return running == null ? 0 : running.requestRate();
    }

    private void run() {
        try {
            predecessorEnded.join();
            while (!isStopping) {
                try {
                    fetchUntilStopped();
                } catch (RuntimeException | Error e) {
                    LOGGER.error("fetcher failed and starts again: thread={}", id.threadName(), e);
                    assigned.forEach(state -> state.enter(Condition.UNREACHABLE, e.toString()));
                    pause(RESTART_DELAY_MS);
                }
            }
        } catch (InterruptedException e) {
            LOGGER.error("fetcher was interrupted: thread={}", id.threadName(), e);
        } finally {
            ended.complete(true);
        }
    }

    private void fetchUntilStopped() throws InterruptedException {
        updates.clear();
        try (LeaderEndPoint opened = endPoints.open(id.leader(), id.number());
                ReplicaFetcher running = new ReplicaFetcher(context, id, opened)) {
            leader = opened;
            fetcher = running;
            assigned.forEach(running::update);
            while (!isStopping) {
                for (PartitionFetchState state = updates.poll(); state != null; state = updates.poll()) {
                    running.update(state);
                }
                pause(running.fetch());
            }
        } finally {
            leader = null;
            fetcher = null;
        }
    }

    private void pause(long ms) throws InterruptedException {
        if (ms > 0 && wakeUps.tryAcquire(ms, TimeUnit.MILLISECONDS)) {
            wakeUps.drainPermits();
        }
    }
}
