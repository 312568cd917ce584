package io.gregor.balance;

import java.util.List;
import java.util.stream.LongStream;

/** Tells from the sizes of its logs whether one move gets on. Owned by the task's thread. */
final class CopyWatch {
    private static final long SLOW_MS = 120_000;

    private final Progress.Step step;
    private long copiedBytes;
    private long leastLagBytes = Long.MAX_VALUE;
    private long changedMs;
    private long gainedMs;

    CopyWatch(Progress.Step step, long nowMs) {
        this.step = step;
        changedMs = nowMs;
        gainedMs = nowMs;
    }

    /** Returns whether the copies are closer to their source than ever. One that only keeps up with producers is not. */
    boolean observe(LogDirs dirs, long nowMs) {
        long sourceBytes = sizes(dirs, step.from(), false).max().orElse(-1);
        long[] copies = sizes(dirs, step.receivers(), step.changesDisk()).toArray();
        if (sourceBytes < 0 || copies.length < step.receivers().size()) {
            return false;
        }
        long bytes = LongStream.of(copies).sum();
        long lagBytes = sourceBytes * copies.length - bytes;
        boolean hasGained = bytes != copiedBytes && lagBytes < leastLagBytes;
        if (hasGained) {
            leastLagBytes = lagBytes;
            gainedMs = nowMs;
        }
        if (bytes != copiedBytes) {
            copiedBytes = bytes;
            changedMs = nowMs;
        }
        return hasGained;
    }

    private LongStream sizes(LogDirs dirs, List<Integer> brokers, boolean isFuture) {
        return brokers.stream()
                .flatMap(id -> dirs.log(id, step.name(), isFuture).stream())
                .mapToLong(LogDirs.Log::sizeBytes);
    }

    long copiedBytes() {
        return Math.min(copiedBytes, step.bytes());
    }

    /** For how long nothing was copied. */
    long idleMs(long nowMs) {
        return nowMs - changedMs;
    }

    boolean isSlow(long nowMs) {
        return nowMs - gainedMs >= SLOW_MS;
    }
}
