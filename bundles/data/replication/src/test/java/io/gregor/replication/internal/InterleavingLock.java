package io.gregor.replication.internal;

import io.gregor.replication.internal.partition.Partition;
import java.lang.reflect.Field;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** A partition lock that runs an action just after the test's next read, as a waiting thread could. Shared: any thread. */
final class InterleavingLock extends ReentrantReadWriteLock {
    private static final long serialVersionUID = 1;

    private final transient ThreadLocal<Runnable> pending = new ThreadLocal<>();

    /** Replaces the lock of an idle partition. */
    static void afterNextRead(Partition partition, Runnable action) throws ReflectiveOperationException {
        InterleavingLock lock = new InterleavingLock();
        lock.pending.set(action);
        Field field = Partition.class.getDeclaredField("lock");
        field.setAccessible(true);
        field.set(partition, lock);
    }

    @Override
    public ReadLock readLock() {
        return new ReadLock(this) {
            private static final long serialVersionUID = 1;

            @Override
            public void unlock() {
                super.unlock();
                Runnable action = pending.get();
                if (action != null && getReadHoldCount() == 0) {
                    pending.remove();
                    action.run();
                }
            }
        };
    }
}
