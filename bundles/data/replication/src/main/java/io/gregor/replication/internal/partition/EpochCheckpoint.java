package io.gregor.replication.internal.partition;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps a leader's new epoch out of {@code leader-epoch-checkpoint} until a record is near. Without one the entry
 * protects nothing: loading a log removes the epochs that start at its end. Kafka's cache has no public method that
 * adds an entry without syncing the file. Shared: any thread that holds the partition's lock.
 */
final class EpochCheckpoint {
    private static final MethodHandle ASSIGN = method("assign", MethodType.methodType(boolean.class, EpochEntry.class));
    private static final MethodHandle WRITE = method("writeToFile", MethodType.methodType(void.class));

    private static final long IDLE_AFTER_MS = 60_000;

    /** Whether the file may differ from the cache. */
    private volatile boolean isBehind;

    private volatile long idleFromMs = Long.MIN_VALUE;

    /** Continues after a predecessor. */
    void inherit(boolean wasBehind) {
        isBehind = wasBehind;
    }

    boolean isBehind() {
        return isBehind;
    }

    void noteAppend(long nowMs) {
        idleFromMs = nowMs + IDLE_AFTER_MS;
    }

    /**
     * Whether to write ahead of the first record: for a new partition, or one that is in use. An idle one would pay for
     * each election, and again when the next start removes the epoch.
     */
    boolean isDue(int leaderEpoch, long nowMs) {
        return isBehind && (leaderEpoch == LeaderAndIsr.INITIAL_LEADER_EPOCH || nowMs < idleFromMs);
    }

    /**
     * The leader resigns from an epoch without records, which the file may have. A truncation removes it from the file
     * only in the background, and records of an earlier epoch may take its offsets. The caller holds the write lock.
     */
    void abandonEpoch() {
        isBehind = true;
    }

    /** Starts an epoch at the end of the log, in memory. The caller holds the write lock. */
    void startEpoch(UnifiedLog log, int leaderEpoch) {
        isBehind = true;
        try {
            ASSIGN.invoke(log.leaderEpochCache(), new EpochEntry(leaderEpoch, log.logEndOffset()));
        } catch (Throwable fault) {
            throw unchecked(fault);
        }
    }

    /**
     * Returns when the file on disk has all epochs. It must precede every append, a follower's too: the log itself
     * writes the file only for an epoch that its cache lacks.
     *
     * @throws org.apache.kafka.common.errors.KafkaStorageException after the log directory was reported as failed
     */
    void beforeAppend(UnifiedLog log) {
        if (isBehind) {
            write(log);
        }
    }

    private synchronized void write(UnifiedLog log) {
        if (isBehind) {
            try {
                WRITE.invoke(log.leaderEpochCache());
            } catch (Throwable fault) {
                throw unchecked(fault);
            }
            isBehind = false;
        }
    }

    private static RuntimeException unchecked(Throwable fault) {
        if (fault instanceof Error error) {
            throw error;
        }
        return fault instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(fault);
    }

    private static MethodHandle method(String name, MethodType type) {
        try {
            return MethodHandles.privateLookupIn(LeaderEpochFileCache.class, MethodHandles.lookup())
                    .findVirtual(LeaderEpochFileCache.class, name, type);
        } catch (ReflectiveOperationException fault) {
            throw new LinkageError("this version of Kafka has no LeaderEpochFileCache." + name, fault);
        }
    }
}
