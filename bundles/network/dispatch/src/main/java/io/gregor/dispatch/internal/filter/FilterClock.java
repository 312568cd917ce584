package io.gregor.dispatch.internal.filter;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * The time by which filters are judged. It stands still while the process is paused, by a collection, a signal or the
 * host. A timer ticks while the clock is in use, and the clock never runs far ahead of the last tick. Shared: any thread.
 */
final class FilterClock implements LongSupplier {
    static final long TICK_MS = 20;

    /** A pause counts as at most this long. */
    static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(2 * TICK_MS);

    /** The ticks end this long after the last reading. The watchdog reads the clock during a long call. */
    static final int IDLE_TICKS = 150;

    private final LongSupplier realNs;
    private final Executor nextTick;
    private final AtomicReference<State> state = new AtomicReference<>(new State(0, 0, 0));
    private volatile boolean isRead;

    private record State(long tickNs, long pausedNs, int ticksLeft) {
        long pausedNsAt(long nowNs) {
            return ticksLeft == 0 ? pausedNs : pausedNs + Math.max(0, nowNs - tickNs - LEAD_NS);
        }
    }

    /** @param nextTick runs work after {@link #TICK_MS} */
    FilterClock(LongSupplier realNs, Executor nextTick) {
        this.realNs = realNs;
        this.nextTick = nextTick;
    }

    @Override
    public long getAsLong() {
        State seen;
        long nowNs;
        do { // a thread that lost its core in between would take that for a pause
            seen = Objects.requireNonNull(state.get());
            nowNs = realNs.getAsLong();
        } while (!seen.equals(state.get()));
        if (!isRead) {
            isRead = true;
        }
        if (seen.ticksLeft == 0 && state.compareAndSet(seen, new State(nowNs, seen.pausedNs, IDLE_TICKS))) {
            nextTick.execute(this::tick);
        }
        return nowNs - seen.pausedNsAt(nowNs);
    }

    private void tick() {
        State last = Objects.requireNonNull(state.get());
        long nowNs = realNs.getAsLong();
        int ticksLeft = isRead ? IDLE_TICKS : last.ticksLeft - 1;
        isRead = false;
        state.set(new State(nowNs, last.pausedNsAt(nowNs), ticksLeft));
        if (ticksLeft > 0) {
            nextTick.execute(this::tick);
        }
    }
}
