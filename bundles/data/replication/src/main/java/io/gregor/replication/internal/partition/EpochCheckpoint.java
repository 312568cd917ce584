package io.gregor.replication.internal.partition;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.EpochEntry;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps a leader's new epoch out of {@code leader-epoch-checkpoint} until a record follows. Before that the entry
 * protects nothing: loading a log removes the epochs that start at its end. Kafka's cache has no public method that
 * adds an entry without syncing the file. Shared: any thread that holds the partition's lock.
 */
final class EpochCheckpoint {
    private static final MethodHandle ASSIGN = method("assign", MethodType.methodType(boolean.class, EpochEntry.class));
    private static final MethodHandle WRITE = method("writeToFile", MethodType.methodType(void.class));

    /** Whether the cache may have an epoch that the file lacks. */
    private volatile boolean isBehind;

    /** Continues after a predecessor. */
    void inherit(boolean wasBehind) {
        isBehind = wasBehind;
    }

    boolean isBehind() {
        return isBehind;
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
