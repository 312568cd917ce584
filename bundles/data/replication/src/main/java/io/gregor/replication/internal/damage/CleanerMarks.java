package io.gregor.replication.internal.damage;

import java.io.File;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogManager;

/**
 * The partitions that Kafka's log cleaner has marked as uncleanable. Kafka has no method that removes a mark, nor one
 * that reads them without waiting for a disk, so this class uses two private fields. Shared: any thread.
 */
final class CleanerMarks {
    private static final long LOCK_TIMEOUT_MS = 200;

    private final LogManager logs;
    private volatile Set<TopicPartition> lastSeen = Set.of();

    CleanerMarks(LogManager logs) {
        this.logs = logs;
    }

    /** The cleaner holds its lock while it writes a checkpoint. If that hangs, this returns the previous result. */
    Set<TopicPartition> marked() {
        LogCleaner cleaner = logs.cleaner();
        if (cleaner == null) {
            return Set.of();
        }
        Lock lock = (Lock) field(cleaner, "lock");
        try {
            if (lock.tryLock(LOCK_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                try {
                    lastSeen = read(cleaner.cleanerManager());
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return lastSeen;
    }

    /** A mark for another directory than the log's own is left from before a move. */
    private Set<TopicPartition> read(LogCleanerManager manager) {
        Set<TopicPartition> marked = new HashSet<>();
        for (File directory : logs.liveLogDirs()) {
            String path = directory.getAbsolutePath();
            for (TopicPartition partition : manager.uncleanablePartitions(path)) {
                if (logs.getLog(partition)
                        .filter(log -> log.parentDir().equals(path))
                        .isPresent()) {
                    marked.add(partition);
                }
            }
        }
        return marked;
    }

    /** Lets the cleaner try again. */
    void remove(TopicPartition partition) {
        if (!marked().contains(partition)) {
            return;
        }
        Lock lock = (Lock) field(logs.cleaner(), "lock");
        Map<?, ?> byDirectory = (Map<?, ?>) field(logs.cleaner(), "uncleanablePartitions");
        lock.lock();
        try {
            byDirectory.values().forEach(partitions -> ((Set<?>) partitions).remove(partition));
        } finally {
            lock.unlock();
        }
    }

    static Object field(LogCleaner cleaner, String name) {
        try {
            Field field = LogCleanerManager.class.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(cleaner.cleanerManager());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the engine's LogCleanerManager has no field=" + name, e);
        }
    }
}
