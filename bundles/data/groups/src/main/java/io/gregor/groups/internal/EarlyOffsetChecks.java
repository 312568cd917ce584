package io.gregor.groups.internal;

import io.gregor.shared.fault.Guarded;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.coordinator.group.GroupCoordinatorService;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Expires offsets ahead of the coordinator's own check: when the retention has been lowered, while that check still waits
 * with a longer interval than the present one, and regularly while room is scarce, so that little is left for that check to hold at once.
 * Owned by the timer thread; any thread closes it.
 */
public final class EarlyOffsetChecks implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(GroupCoordinatorService.class);
    private static final long TICK_MS = 5_000;
    private static final int TICKS_WHILE_SCARCE = 6;

    private final LongSupplier retentionMs;
    private final LongSupplier intervalMs;
    private final BooleanSupplier isScarce;
    private final Supplier<CompletableFuture<Void>> expire;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private long appliedMs;
    private long ticks;

    /** For how long the coordinator may still wait with an earlier interval. */
    private long waitMs;

    private volatile @Nullable TimerTask next;
    private volatile boolean isClosed;

    /** @param expire begins a check, and must not block */
    public EarlyOffsetChecks(
            LongSupplier retentionMs,
            LongSupplier intervalMs,
            BooleanSupplier isScarce,
            Supplier<CompletableFuture<Void>> expire) {
        this.retentionMs = retentionMs;
        this.intervalMs = intervalMs;
        this.waitMs = intervalMs.getAsLong();
        this.isScarce = isScarce;
        this.expire = expire;
        this.appliedMs = retentionMs.getAsLong();
    }

    /** Looks every five seconds whether a check is due, until {@link #close}. */
    public void start(Timer timer) {
        TimerTask task = new TimerTask(TICK_MS) {
            @Override
            public void run() {
                Guarded.run(EarlyOffsetChecks.this::tick, LOGGER, "the check for expired offsets failed");
                start(timer);
            }
        };
        next = task;
        if (!isClosed) {
            timer.add(task);
        }
    }

    void tick() {
        if (!running.isDone()) {
            return;
        }
        long nowMs = retentionMs.getAsLong();
        long everyMs = intervalMs.getAsLong();
        waitMs = Math.max(waitMs - TICK_MS, everyMs);
        ticks++;
        boolean isDue = nowMs < appliedMs
                || (waitMs > everyMs && ticks % Math.ceilDiv(everyMs, TICK_MS) == 0)
                || (ticks % TICKS_WHILE_SCARCE == 0 && isScarce.getAsBoolean());
        appliedMs = nowMs;
        if (isDue) {
            running = expire.get();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        TimerTask task = next;
        if (task != null) {
            task.cancel();
        }
    }
}
