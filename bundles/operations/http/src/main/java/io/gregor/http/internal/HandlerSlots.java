package io.gregor.http.internal;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the threads in one handler. When it is full, a thread whose client does not read gives way to a new request.
 * Shared: any thread.
 */
final class HandlerSlots {
    /** A write to a client that reads is over sooner. */
    static final Duration STALLED = Duration.ofMillis(250);

    private static final long LEAVE_LIMIT_S = 10;

    private final Semaphore free;
    private final Map<Thread, ClientWaits> holders = new ConcurrentHashMap<>();

    HandlerSlots(int count) {
        free = new Semaphore(count, true);
    }

    /**
     * Takes a slot for the calling thread. It waits only for a thread that it has cut off to leave the handler.
     *
     * @param waits has the calling thread's waits for its client
     */
    boolean take(ClientWaits waits) {
        try {
            // With a timeout, even of 0, a request does not pass one that waits for its slot.
            boolean isTaken = free.tryAcquire(0, TimeUnit.SECONDS)
                    || (cutOneStalled() && free.tryAcquire(LEAVE_LIMIT_S, TimeUnit.SECONDS));
            if (isTaken) {
                holders.put(Thread.currentThread(), waits);
            }
            return isTaken;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void release() {
        holders.remove(Thread.currentThread());
        free.release();
    }

    private boolean cutOneStalled() {
        for (Map.Entry<Thread, ClientWaits> holder : holders.entrySet()) {
            if (holder.getValue().cutIfWaiting(holder.getKey(), STALLED)) {
                return true;
            }
        }
        return false;
    }
}
