package io.gregor.internal.resident.coordinator;

import io.gregor.internal.replication.Replicas;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Function;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.jspecify.annotations.Nullable;

/**
 * The way from a coordinator to the {@link Replicas}, for a coordinator that outlives them. While the link is detached,
 * the coordinator's threads wait. Shared: any thread; one at a time detaches and attaches.
 *
 * <pre>
 *  attached ◀──▶ detached ──close──▶ closed (this broker leads nothing)
 * </pre>
 */
public final class ReplicasLink {
    /** Its write lock is held while the link is detached. */
    private final StampedLock lock = new StampedLock();

    private volatile @Nullable Replicas replicas;

    /** An attached link. */
    public ReplicasLink(Replicas replicas) {
        this.replicas = replicas;
    }

    /** Does the work, and keeps the link attached meanwhile. Must not be nested. */
    <T> T call(Function<Replicas, T> work) {
        long stamp = lock.readLock();
        try {
            Replicas now = replicas;
            if (now == null) {
                throw new NotLeaderOrFollowerException("the node stops");
            }
            return work.apply(now);
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** Waits for the calls in progress, and lets later ones wait. Returns false if the link was detached already. */
    boolean detach() {
        if (lock.isWriteLocked()) {
            return false;
        }
        lock.asWriteLock().lock();
        return true;
    }

    /** Lets the calls go on; with null, they fail. */
    void attach(@Nullable Replicas next) {
        replicas = next;
        lock.tryUnlockWrite();
    }
}
