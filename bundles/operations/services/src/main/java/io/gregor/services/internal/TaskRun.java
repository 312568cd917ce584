package io.gregor.services.internal;

import io.gregor.api.cluster.ClusterTask;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of a task, with its lease. Shared: any thread; the loop owns {@link #puts}. */
final class TaskRun implements ClusterTask.Lease, Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(TaskRun.class);

    final Candidate candidate;
    final LeaseRecord claim;
    final Queue<Put> puts = new ArrayDeque<>();

    private final Parts parts;
    private final PluginStates states;
    private final FutureTask<?> call = new FutureTask<>(this::call, null);
    private final CountDownLatch returned = new CountDownLatch(1);
    private volatile long untilMs;
    private volatile boolean isEnded;

    record Put(String key, @Nullable String value, CompletableFuture<Void> done) {}

    /** A registered task. Shared: any thread. */
    static final class Candidate {
        final String name;
        final ClusterTask task;
        volatile boolean isWithdrawn;
        volatile @Nullable TaskRun run;

        Candidate(ClusterTask task) {
            this.name = task.name();
            this.task = task;
        }
    }

    TaskRun(Parts parts, PluginStates states, Candidate candidate, LeaseRecord claim) {
        this.parts = parts;
        this.states = states;
        this.candidate = candidate;
        this.claim = claim;
    }

    @Override
    public void run() {
        call.run();
        returned.countDown();
        parts.loop().execute(() -> {});
    }

    private void call() {
        try {
            if (isHeld()) {
                LOGGER.info("this node runs task={} epoch={}", candidate.name, epoch());
                candidate.task.run(this);
            }
        } catch (Throwable fault) {
            if (isHeld()) {
                LOGGER.warn("task={} has failed, and runs again when its lease has run out", candidate.name, fault);
            }
        }
    }

    void extend(long nextUntilMs) {
        untilMs = nextUntilMs;
    }

    /** Ends the lease, and interrupts the task. */
    void end() {
        isEnded = true;
        if (call.cancel(true)) {
            LOGGER.info("this node no longer holds task={} epoch={}", candidate.name, epoch());
        }
    }

    boolean hasReturned() {
        return returned.getCount() == 0;
    }

    void awaitReturn(long limitMs) {
        try {
            if (!returned.await(limitMs, TimeUnit.MILLISECONDS)) {
                LOGGER.warn(
                        "task={} ignores its interrupt; this node runs no other version until it returns",
                        candidate.name);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    ProducerFencedException fenced() {
        return new ProducerFencedException("the lease has ended: task=" + candidate.name + " epoch=" + epoch());
    }

    @Override
    public long epoch() {
        return claim.epoch();
    }

    @Override
    public boolean isHeld() {
        if (candidate.isWithdrawn || parts.nowMs() >= untilMs) {
            isEnded = true;
        }
        return !isEnded;
    }

    @Override
    public CompletionStage<Void> put(String key, @Nullable String value) {
        return states.change(key, value, () -> {
            if (!isHeld()) {
                throw fenced();
            }
            Put put = new Put(key, value, new CompletableFuture<>());
            puts.add(put);
            return put.done();
        });
    }
}
