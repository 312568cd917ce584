package io.gregor.share.internal;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.share.metrics.SharePartitionMetrics;

/**
 * Lets one fetch at a time read a share partition, since two would read the same records. The lock never blocks: a
 * second fetch continues with its other partitions and is woken on unlock. Shared: any thread; only the lock holder
 * uses the timestamps.
 */
final class FetchLock {
    private final AtomicBoolean isTaken = new AtomicBoolean();
    private final AtomicBoolean isContended = new AtomicBoolean();
    private final Time time;
    private final SharePartitionMetrics metrics;
    private long takenMs;
    private long releasedMs;

    FetchLock(Time time, SharePartitionMetrics metrics) {
        this.time = time;
        this.metrics = metrics;
        this.releasedMs = time.milliseconds();
    }

    boolean tryLock() {
        if (isTaken.compareAndSet(false, true)) {
            takenMs = time.milliseconds();
            return true;
        }
        isContended.set(true);
        return !isTaken.get() && tryLock();
    }

    /** Unlocks. Returns whether another fetch failed to get the lock and must be woken. */
    boolean unlock() {
        long nowMs = time.milliseconds();
        long heldMs = nowMs - takenMs;
        long allMs = nowMs - releasedMs;
        metrics.recordFetchLockTimeMs(heldMs);
        metrics.recordFetchLockRatio(allMs == 0 ? 100 : (int) (heldMs * 100 / allMs));
        releasedMs = nowMs;
        isTaken.set(false);
        return isContended.getAndSet(false);
    }
}
