package io.gregor.replication.internal;

import io.gregor.replication.internal.partition.IsrUpdater;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.Partitions;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Visits all partitions that this broker leads, to shrink their ISRs and advance their high watermarks. It passes over a
 * partition whose append hangs, which would hold up all the others; the next periodic check tries again. Immutable; any
 * thread.
 */
record FollowerChecks(Partitions partitions, IsrUpdater isrUpdater) {
    private static final long PATIENCE_MS = 100;

    void shrinkIsrs() {
        forEachLed(partition -> {
            isrUpdater.maybeShrinkIsr(partition);
            isrUpdater.maybeAdvanceHighWatermark(partition);
        });
    }

    void advanceHighWatermarks() {
        forEachLed(isrUpdater::maybeAdvanceHighWatermark);
    }

    private void forEachLed(Consumer<Partition> check) {
        for (Partition partition : partitions.all()) {
            if (partition.leaderLog() != null && !isStalled(partition)) {
                check.accept(partition);
            }
        }
    }

    /** An append holds the read lock until the disk has taken its records. */
    private static boolean isStalled(Partition partition) {
        try {
            if (!partition.writeLock().tryLock(PATIENCE_MS, TimeUnit.MILLISECONDS)) {
                return true;
            }
            partition.writeLock().unlock();
            return false;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
