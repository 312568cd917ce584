package io.gregor.replication.internal.producer;

import java.util.ConcurrentModificationException;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Estimates the heap of an average producer entry, which remembers one to five batches. It takes no lock of a log.
 * Owned by its periodic task; any thread reads {@link #bytes}.
 */
public final class EntrySize implements Runnable {
    /** An entry with its owner, without batches. */
    private static final long EMPTY_BYTES = 250;

    private static final long BATCH_BYTES = 40;

    /** A log copies all its entries to write or read a snapshot, so there must be room for that of the largest. */
    private static final long SNAPSHOT_BYTES = 110;

    private static final int CHANGE_DIVISOR = 20;
    private static final long LONGEST_UNCHECKED_MS = TimeUnit.MINUTES.toMillis(10);

    private final LogManager logs;
    private final Time time;
    private long measuredEntries;
    private long measuredMs;
    private volatile long bytes = EMPTY_BYTES + BATCH_BYTES;

    public EntrySize(LogManager logs, Time time) {
        this.logs = logs;
        this.time = time;
        this.measuredMs = time.hiResClockMs();
    }

    /** The latest estimate. */
    public long bytes() {
        return bytes;
    }

    /** Visits all entries, if their number has changed by a twentieth or the last visit is long ago. */
    @Override
    public void run() {
        LongSummaryStatistics counts =
                logs.allLogs().stream().mapToLong(UnifiedLog::producerIdCount).summaryStatistics();
        long entries = counts.getSum();
        boolean isDue = Math.abs(entries - measuredEntries) > measuredEntries / CHANGE_DIVISOR
                || time.hiResClockMs() - measuredMs >= LONGEST_UNCHECKED_MS;
        if (entries == 0 || !isDue) {
            return;
        }
        double batches = 0;
        long counted = 0;
        for (UnifiedLog log : logs.allLogs()) {
            int count = log.producerIdCount();
            batches += count * averageBatches(log);
            counted += count;
        }
        bytes = EMPTY_BYTES
                + Math.round(batches * BATCH_BYTES / Math.max(1, counted))
                + counts.getMax() * SNAPSHOT_BYTES / entries;
        measuredEntries = entries;
        measuredMs = time.hiResClockMs();
    }

    private static double averageBatches(UnifiedLog log) {
        LongSummaryStatistics batches = new LongSummaryStatistics();
        try {
            for (ProducerStateEntry entry :
                    log.producerStateManager().activeProducers().values()) {
                batches.accept(entry.batchMetadata().size());
            }
        } catch (ConcurrentModificationException expected) {
            // A producer has come or gone. The entries up to here serve as a sample.
        }
        return batches.getCount() == 0 ? 1 : batches.getAverage();
    }
}
