package io.gregor.transport.internal.limits;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A timing wheel that finds entries that have been idle for too long. Owned by one thread.
 *
 * <p>An entry is put into the slot of its current deadline. When that slot is due, an entry that was active meanwhile
 * moves to the slot of its new deadline. So activity costs nothing, adding and removing change two links, and an entry
 * is checked once per idle timeout. It expires at most 1/64 of the timeout late.
 */
public final class IdleWheel {
    /** Something that can be idle. */
    public abstract static class Entry {
        private @Nullable Entry previous;
        private @Nullable Entry next;
        private int slot = -1;

        /**
         * Since when it is idle, in nanoseconds; {@code nowNs} if it is not, {@link #NEVER} if it need not be watched.
         */
        public abstract long idleSinceNs(long nowNs);

        /** Whether it is in a wheel. */
        public final boolean isWatched() {
            return slot >= 0;
        }
    }

    /** Means that there is no deadline, or that an entry need not be watched. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int TICKS_PER_IDLE_TIME = 64;
    private static final int SLOTS = 128;

    private final Entry[] slots = new Entry[SLOTS];
    private final long startNs;
    private final long idleNs;
    private final long tickNs;
    private long doneTick;
    private long nextTick = NEVER;

    /** Entries expire after {@code idleNs}; never, if it is negative. */
    public IdleWheel(long idleNs, long nowNs) {
        this.idleNs = idleNs;
        this.startNs = nowNs;
        this.tickNs = Math.max(1, idleNs / TICKS_PER_IDLE_TIME);
    }

    /** Adds an entry, which must not be in any wheel. */
    public void add(Entry entry, long nowNs) {
        long sinceNs = entry.idleSinceNs(nowNs);
        if (idleNs < 0 || sinceNs == NEVER) {
            return;
        }
        long deadline = sinceNs - startNs + idleNs;
        long tick = Math.max(doneTick + 1, (deadline + tickNs - 1) / tickNs);
        int slot = (int) (tick % SLOTS);
        Entry first = slots[slot];
        entry.slot = slot;
        entry.previous = null;
        entry.next = first;
        if (first != null) {
            first.previous = entry;
        }
        slots[slot] = entry;
        nextTick = Math.min(nextTick, tick);
    }

    /** Removes an entry, if present. */
    public void remove(Entry entry) {
        if (entry.slot < 0) {
            return;
        }
        Entry before = entry.previous;
        Entry after = entry.next;
        if (before == null) {
            slots[entry.slot] = after;
        } else {
            before.next = after;
        }
        if (after != null) {
            after.previous = before;
        }
        entry.previous = null;
        entry.next = null;
        entry.slot = -1;
    }

    /** When to call {@link #expire} again; {@link #NEVER} if there is nothing to find. */
    public long nextCheckNs() {
        return nextTick == NEVER ? NEVER : startNs + nextTick * tickNs;
    }

    /** Removes all expired entries and passes each to the consumer. */
    public void expire(long nowNs, Consumer<Entry> expired) {
        long nowTick = (nowNs - startNs) / tickNs;
        if (nowTick < nextTick) {
            return;
        }
        long from = Math.max(nextTick, nowTick - SLOTS + 1);
        doneTick = nowTick;
        nextTick = NEVER;
        for (long tick = from; tick <= nowTick; tick++) {
            sweep((int) (tick % SLOTS), nowNs, expired);
        }
        findNextTick();
    }

    private void sweep(int slot, long nowNs, Consumer<Entry> expired) {
        Entry entry = slots[slot];
        slots[slot] = null;
        while (entry != null) {
            Entry after = entry.next;
            entry.slot = -1;
            entry.previous = null;
            entry.next = null;
            long sinceNs = entry.idleSinceNs(nowNs);
            if (sinceNs != NEVER && nowNs - sinceNs >= idleNs) {
                expired.accept(entry);
            } else if (sinceNs != NEVER) {
                add(entry, nowNs);
            }
            entry = after;
        }
    }

    private void findNextTick() {
        nextTick = NEVER;
        for (long tick = doneTick + 1; tick <= doneTick + SLOTS; tick++) {
            if (slots[(int) (tick % SLOTS)] != null) {
                nextTick = tick;
                return;
            }
        }
    }
}
